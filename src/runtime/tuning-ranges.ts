// The values that a test or benchmark may give to each tuning constant. Within its range, a constant may cost time or
// an answer, but never changes a verdict; `test/fuzz/tuning.test.ts` checks that. A new constant needs a row only if
// the range that follows from its default is wrong for it.

/** Both ends are included. */
export interface TuningRange {
  readonly min: number;
  readonly max: number;
  readonly kind: "real" | "integer" | "power of two";
}

/** A delay or threshold that no run reaches: it turns a mechanism off. */
const never = 1e15;

/** The factor by which a constant may exceed its default, unless a row says otherwise. */
const headroom = 16;

const real = (min: number, max: number): TuningRange => ({ min, max, kind: "real" });
const integer = (min: number, max: number): TuningRange => ({ min, max, kind: "integer" });

/** The first row whose pattern matches the name applies. Null: the constant cannot be set. */
const rows: readonly (readonly [names: RegExp, range: (usual: number) => TuningRange | null])[] = [
  [/^use\./, () => integer(0, 1)],
  // These describe the machine or a protocol, not a search.
  [/^(memory|supervisor|queue|tlcProgress)\.|Megabytes$|\.graceSeconds$/, () => null],
  [/[dD]elays?\b|[wW]armUp$|[aA]lone$|^bounded\.minConeVariables$/, () => real(0, never)],
  // The provers share a thread, in which a weight of 0 is a pause.
  [/^prove\.strategies\..*\.weight$/, () => real(0.01, 100)],
  [/^(check|counterexamplesToInduction|prove)\..*[wW]eights\./, () => real(1e-9, 100)],
  [/^memo\.members$/, (usual) => ({ min: 1, max: headroom * usual, kind: "power of two" })],
  [/^prove\.(encodingTurn\.(first|max)|candidate\.)|^lemmas\.encoding$/, (usual) => real(0.001, headroom * usual)],
  [/^compiled\.rounds\.(s|minS)hardSlots$/, () => ({ min: 16, max: 2 ** 18, kind: "power of two" })],
  // The words of the slots have 32-bit addresses.
  [/^compiled\.memory\.maxSlotBytes$/, (usual) => integer(2 ** 12, 8 * usual)],
  // 0 turns it off.
  [/^interruptions\.seed$/, () => integer(0, 2 ** 31 - 1)],
  [/^prove\.errors\.seconds$/, (usual) => real(0, headroom * usual)],
  [/^bounded\.(testsAtOnce|trustsInit|split\.depth)$/, (usual) => integer(0, 2 * usual)],
  [/^bounded\.expansions\./, () => real(0, never)],
  [/^bounded\.maxRecords\.base$|^quantifiers\.minCellsByFields$/, () => integer(1, never)],
  // A larger value would exceed a buffer, the memory budget or the range of exact integers.
  [
    /^bfs\.maxOverfill$|^guided\.sampleRange\.bits$|^logs\.maxRecordCharacters$|MemoBits$/,
    (usual) => integer(1, usual),
  ],
  [/^disk\.shares\.|^check\.statesShare\./, (usual) => real(usual / 100, usual)],
  // A factor of 1 would repeat the same attempt forever.
  [/[gG]rowth$|^bounded\.recordRetryFactor$|^guided\.growth\.(factor|resolution)$/, (usual) => real(1.001, 4 * usual)],
  [/^stages\.(reserve|before\.share)$/, (usual) => real(usual / 100, 0.5)],
  [/^goals\.(witnesses\.work|complete\.maxWithView)$/, (usual) => real(0, headroom * usual)],
  [/^induction\.(step\.isShared|minimizesLater)$/, () => integer(0, 1)],
  [/^induction\.afterFailure\./, () => real(0.001, never)],
  [/^lemmas\.suggest\.(sufficient|weakening)$/, (usual) => real(0, headroom * usual)],
  [/^lemmas\.suggest\.seconds$|^inference\.sample\.first$/, (usual) => real(0.001, headroom * usual)],
  [/^compiled\.encoding\.(maxInvariant|whole)$|^compiled\.settledAfter$/, (usual) => real(0, headroom * usual)],
  [/^compiled\.wideInit\.(maxWait|perState)$/, (usual) => real(0, headroom * usual)],
  [/^compiled\.invariants\.(batch|max)Seconds$/, (usual) => real(0, headroom * usual)],
  // 0 turns an optimization off.
  [/^compiled\.digits\.restarts$|^bfs\.audit\.maxStates$/, (usual) => integer(0, headroom * usual)],
  [/^paths\.enumeration\.maxSuccessors$|^logs\.maxUnbound$/, (usual) => integer(0, headroom * usual)],
  [/^scheduler\./, (usual) => real(usual / 10, 10 * usual)],
  // Work seconds, though their defaults may be whole numbers.
  [
    /^(budgets|support|vacuity|z3)\.|^samples\.(shortestTrace|first\.moves)$|[qQ]uery$|\.seconds\b|\.validation$/,
    (usual) => real(0.001, headroom * usual),
  ],
];

/** Returns the range of the constant `name`, such as `memo.trial`, whose default is `usual`; null if it is fixed.
 *  Without a row, a whole number stays whole and positive, a fraction stays a fraction, and a factor stays above 1. */
export function rangeOf(name: string, usual: number): TuningRange | null {
  const row = rows.find(([names]) => names.test(name));
  if (row !== undefined) return row[1](usual);
  if (Number.isInteger(usual)) return integer(Math.min(1, usual), headroom * Math.max(1, usual));
  return usual < 1 ? real(usual / 100, 1) : real(1, headroom * usual);
}

/** Whether the range contains the value. */
export function isInRange(value: number, { min, max, kind }: TuningRange): boolean {
  return (
    value >= min && value <= max && (kind === "real" || Number.isInteger(kind === "integer" ? value : Math.log2(value)))
  );
}
