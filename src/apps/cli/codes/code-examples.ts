import examples from "./examples.tla";

/** A text that causes a diagnostic, and the same text corrected. */
export interface CodeExample {
  readonly language: "tla" | "cfg";
  readonly wrong: string;
  readonly right: string;
}

/** The examples of `examples.tla`, by code. */
export const codeExamples: ReadonlyMap<string, CodeExample> = new Map(
  [...examples.matchAll(/^([EW]\d{3})( cfg)?\nwrong\n([^]*?)\nright\n([^]*?)\n(?=\n|$(?!\n))/gm)].map(
    ([, code, cfg, wrong, right]) => [
      code,
      { language: cfg === undefined ? "tla" : "cfg", wrong: unindented(wrong), right: unindented(right) },
    ],
  ),
);

function unindented(text: string): string {
  return text.replaceAll(/^ {2}/gm, "");
}
