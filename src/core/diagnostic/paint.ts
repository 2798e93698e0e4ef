import { inTone, type Tone } from "./terminal-text.ts";

/** The colours of Talus's output by meaning, so that a screen reader of the code finds one place to change. */
export type Paint = Readonly<Record<Tone, (text: string) => string>>;

const painted: Paint = {
  error: (text) => inTone("error", text),
  warning: (text) => inTone("warning", text),
  note: (text) => inTone("note", text),
  good: (text) => inTone("good", text),
  changed: (text) => inTone("changed", text),
  faint: (text) => inTone("faint", text),
  strong: (text) => inTone("strong", text),
};

const same = (text: string): string => text;
const plain: Paint = { error: same, warning: same, note: same, good: same, changed: same, faint: same, strong: same };

/** The paint that marks texts for `terminalText`, or the one that leaves every text as it is. */
export function paintFor(color: boolean): Paint {
  return color ? painted : plain;
}
