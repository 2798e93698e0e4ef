import examples from "./examples.tla";

/** Text that leads to a finding, and the same text without the mistake. */
export interface CodeExample {
  readonly language: "tla" | "cfg";
  readonly wrong: string;
  readonly right: string;
}

/** Examples by code, as `examples.tla` has them. */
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
