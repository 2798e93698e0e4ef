// trace: finite behaviours and every form they are written in: as TLC prints them, ITF JSON, a TLA+ module, TLC's JSON
// and `-tool` output. Input: a `Trace` that was replayed. Invariant: `fromItf` reads back the values that `toItf`
// wrote. Start reading at `trace.ts`, then `print-trace.ts`.
export type * from "./trace.ts";
export { type Algorithm, byProcess, inAlgorithm } from "./algorithm.ts";
export { changesAt, changeLines, type PlaceChange } from "./change-lines.ts";
export { type Change, changesOf, placeText } from "./changes.ts";
export {
  type Collection,
  collectionsOf,
  type Element,
  isPresent,
  type Location,
  receiverField,
  senderField,
} from "./collections.ts";
export { partsOf } from "./parts.ts";
export { printChanges, printLastState, shortAction } from "./print-changes.ts";
export { inReadingOrder } from "./reading-order.ts";
export { readableAction, readableEquation, readablePlace, readableValue } from "./readable.ts";
export { shorten } from "./shorten.ts";
export { shortenAmong } from "./shorten-among.ts";
export { actionPlace, actionText, printTrace } from "./print-trace.ts";
export { layoutValue } from "./layout.ts";
export { toItf, type ItfTrace, valueToItf } from "./to-itf.ts";
export { fromItf } from "./from-itf.ts";
export { toTlaModule, undeclaredModelValues } from "./to-tla-module.ts";
export { toTlaLasso } from "./to-tla-lasso.ts";
export { toTlcJson, toTlcTool } from "./to-tlc.ts";
export { type PackedTrace, packTrace } from "./pack-trace.ts";
export { unpackTrace } from "./unpack-trace.ts";
export { type CounterexampleRecord, toRecord } from "./to-record.ts";
export { unrolled } from "./unrolled.ts";
export { reviveTrace } from "./revive-trace.ts";
export { withoutVariables } from "./without-variables.ts";
