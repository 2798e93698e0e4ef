import examples from "./examples.tla";

/** A text that causes a diagnostic, and the same text corrected. */
export interface CodeExample {
  readonly language: "tla" | "cfg";
  readonly wrong: string;
  readonly right: string;
}

/**
 * An entry of `examples.tla`. Entries are separated by an empty line, and `cfg` after the code marks a configuration:
 *
 *     E102
 *     wrong
 *       Greeting == "hello
 *     right
 *       Greeting == "hello"
 */
const entryPattern = /^([EW]\d{3})( cfg)?\nwrong\n([^]*?)\nright\n([^]*?)\n(?=\n|$(?!\n))/gm;

/** The examples that `talus help CODE` shows, by code. */
export const codeExamples: ReadonlyMap<string, CodeExample> = new Map(
  [...examples.matchAll(entryPattern)].map(([, code, cfg, wrong, right]) => [
    code,
    { language: cfg === undefined ? "tla" : "cfg", wrong: unindented(wrong), right: unindented(right) },
  ]),
);

function unindented(text: string): string {
  return text.replaceAll(/^ {2}/gm, "");
}
