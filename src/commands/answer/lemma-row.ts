import { groupBy } from "../../base/group-by.ts";
import { type Obligation, unfinished } from "../../proofs/induction/obligation.ts";

/** What an induction has found out about one conjunct of the candidate or of a safety property. */
export interface LemmaRow {
  readonly name: string;
  /**
   * - "preserved": Init implies it, and every action preserves it if the whole candidate holds before. That is no proof.
   * - "implied": the candidate implies it; it is not one of its conjuncts.
   * - "broken": an obligation fails.
   * - "open": none fails, and one is undecided.
   */
  readonly status: "preserved" | "implied" | "broken" | "open";
  /** Where it fails, and where it is undecided: "Init", an action, or null for a state of the candidate. */
  readonly broken: readonly (string | null)[];
  readonly open: readonly (string | null)[];
  /** The rest was decided only for sets and sequences of up to so many elements. */
  readonly size?: number | undefined;
  /** How it differs from the last run of the same client. */
  readonly change?: "repaired" | "new failure" | undefined;
}

/** Returns a row for each conjunct, in the order of the obligations. */
export function lemmaRows(obligations: readonly Obligation[]): readonly LemmaRow[] {
  const isMissing = (o: Obligation): boolean => o.reason === unfinished || (o.isPlaceholder === true && isOpen(o));
  const mayLackSteps = obligations.some((o) => isMissing(o) && (o.kind === "consecution" || o.reason === unfinished));
  const lacksInit = obligations.some((o) => isMissing(o) && o.kind === "initiation");
  const listed = obligations.filter((o) => o.reason !== unfinished && o.isPlaceholder !== true);
  const hasSteps = (own: readonly Obligation[]): boolean => own.some(({ kind }) => kind === "consecution");
  const actions = new Set(listed.flatMap((o) => (o.kind === "consecution" ? [placeOf(o)] : [])));
  return [...groupBy(listed, ({ conjunct }) => conjunct.name)].map(([name, own]): LemmaRow => {
    const places = (test: (o: Obligation) => boolean): readonly (string | null)[] => [
      ...new Set(own.filter(test).map(placeOf)),
    ];
    const isLemma = own.some(({ kind }) => kind !== "safety") && !name.endsWith(" can be evaluated");
    const unreached = [...actions].filter((action) => !places(() => true).includes(action));
    const missing = [...(lacksInit ? ["Init"] : []), ...(mayLackSteps ? (hasSteps(own) ? unreached : ["Next"]) : [])];
    const broken = places((o) => o.answer === "fails");
    const open = [...new Set([...places(isOpen), ...(isLemma ? missing : [])])].filter((one) => !broken.includes(one));
    const sizes = own.flatMap(({ size }) => size ?? []);
    const status = broken.length > 0 ? "broken" : open.length > 0 ? "open" : isLemma ? "preserved" : "implied";
    return { name, status, broken, open, ...(sizes.length > 0 && { size: Math.min(...sizes) }) };
  });
}

const isOpen = ({ answer, size }: Obligation): boolean => answer === "unknown" && size === undefined;

function placeOf({ kind, action }: Obligation): string | null {
  return kind === "initiation" ? "Init" : kind === "consecution" ? (action ?? "Next") : action;
}
