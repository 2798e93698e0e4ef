/** A template tag that returns the rows of a raw text. A row ends at a line break or at ` ;; `. */
export const rows = (text: TemplateStringsArray): readonly string[] =>
  String.raw(text)
    .trim()
    .split(/\s*\n\s*| ;; /);
