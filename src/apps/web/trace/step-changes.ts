import { changesAt, type Trace } from "../../../core/trace/index.ts";

/** The maximum width of a line, in characters. */
const lineWidth = 136;
/** A change of up to this many characters counts as short. */
const shortWidth = 70;

/** Returns a text for each change of the step to state `at`. Short ones come first, so that long messages do not
 *  push them out of view. */
export function stepChanges(trace: Trace, at: number): readonly string[] {
  const texts = changesAt(trace, at, lineWidth).map(({ lines }) => lines.join("\n"));
  if (texts.length === 0) return ["Stuttering step: no variable changes."];
  return texts.sort((a, b) => Number(a.length > shortWidth) - Number(b.length > shortWidth));
}
