import type { Span } from "../../base/span.ts";

/** A TLC configuration that stands in a `.tla` file. `span` covers `text`, the lines between the markers. */
export interface ConfigSection {
  readonly name: string;
  readonly text: string;
  readonly span: Span;
}

/** Finds `---- CONFIG name ----` sections as TLC does, line by line; each ends before a line that begins with `====`,
 *  or with the file. */
export function configSections(text: string, file: string): readonly ConfigSection[] {
  const sections: ConfigSection[] = [];
  let open: { readonly name: string; readonly start: number } | null = null;
  const close = (end: number): void => {
    if (open !== null)
      sections.push({ name: open.name, text: text.slice(open.start, end), span: { file, start: open.start, end } });
    open = null;
  };
  for (const { 0: line, index } of text.matchAll(/^(?:----|====).*(?:\r?\n)?/gm)) {
    const name = line.startsWith("=") ? null : nameIn(line);
    if (line.startsWith("=")) close(index);
    else if (name !== null && open === null) open = { name, start: index + line.length };
  }
  close(text.length);
  return sections;
}

/** The name in `---- CONFIG name ----`. */
function nameIn(line: string): string | null {
  const head = /^-+[ \t]*CONFIG[ \t]+/.exec(line);
  if (head === null) return null;
  const rest = line.slice(head[0].length);
  const end = rest.search(/\s|-{4}/);
  return end > 0 && rest.slice(end).trimStart().startsWith("----") ? rest.slice(0, end) : null;
}
