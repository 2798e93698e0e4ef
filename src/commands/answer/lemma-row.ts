import { evaluable, type Obligation, unfinished } from "../../proofs/induction/obligation.ts";
import { isProperty } from "../../proofs/induction/is-property.ts";

/** The result of an induction for one conjunct of the candidate or of a safety property. */
export interface LemmaRow {
  readonly name: string;
  /**
   * - "preserved": Init implies it, and every action preserves it if the whole candidate holds before. That is no proof.
   * - "implied": the candidate implies it; it is not one of its conjuncts.
   * - "broken": an obligation fails.
   * - "open": none fails, and one is undecided, or it may be undefined.
   */
  readonly status: "preserved" | "implied" | "broken" | "open";
  /** Where it fails, and where it is undecided: "Init", a step after it, an action, or null for a state of the candidate. */
  readonly broken: readonly (string | null)[];
  readonly open: readonly (string | null)[];
  /** The places where it may be undefined, in a state that violates an earlier conjunct. */
  readonly undefinedAfter: readonly (string | null)[];
  /** The rest was decided only for sets and sequences of up to so many elements. */
  readonly size?: number | undefined;
  /** How it differs from the last run of the same client. */
  readonly change?: "repaired" | "new failure" | undefined;
}

/** Returns a row for each conjunct, in the order of the obligations. */
export function lemmaRows(obligations: readonly Obligation[]): readonly LemmaRow[] {
  // a placeholder that holds up to a size says that no action is enabled there
  const isMissing = (o: Obligation): boolean => o.isPlaceholder === true && o.answer === "unknown";
  const mayLackSteps = obligations.some((o) => o.reason === unfinished || (isMissing(o) && o.kind === "consecution"));
  const lacksInit = obligations.some((o) => isMissing(o) && o.kind === "initiation");
  const listed = obligations.filter((o) => o.reason !== unfinished && o.isPlaceholder !== true);
  const actions = new Set(listed.filter(isStep).map(placeOf));
  return [...Map.groupBy(listed, ({ conjunct }) => conjunct.name)].map(([name, own]): LemmaRow => {
    const places = (test: (o: Obligation) => boolean): readonly (string | null)[] => [
      ...new Set(own.filter(test).map(placeOf)),
    ];
    const isLemma = own.some((o) => o.kind !== "safety" && !isOutside(o)) && !name.endsWith(evaluable(""));
    const reached = new Set(places(isStep));
    const unreached = reached.size > 0 ? [...actions].filter((action) => !reached.has(action)) : ["Next"];
    const missing = [...(lacksInit ? ["Init"] : []), ...(mayLackSteps ? unreached : [])];
    const broken = places((o) => o.answer === "fails");
    const open = [...new Set([...places(isOpen), ...(isLemma ? missing : [])])].filter((one) => !broken.includes(one));
    const undefinedAfter = places((o) => o.mayBeUndefined === true);
    const sizes = own.flatMap(({ size }) => size ?? []);
    const isUnsettled = open.length + undefinedAfter.length > 0;
    const settled = isLemma && !isProperty(own[0].conjunct) ? "preserved" : "implied";
    const status = broken.length > 0 ? "broken" : isUnsettled ? "open" : settled;
    return { name, status, broken, open, undefinedAfter, ...(sizes.length > 0 && { size: Math.min(...sizes) }) };
  });
}

const isOpen = ({ answer, size }: Obligation): boolean => answer === "unknown" && size === undefined;

/** Whether the obligation is about a safety property after a step outside an ACTION_CONSTRAINT. */
const isOutside = ({ action }: Obligation): boolean => action?.startsWith("~") === true;

const isStep = (o: Obligation): boolean => o.kind === "consecution" && !isOutside(o);

function placeOf({ kind, action, steps }: Obligation): string | null {
  if (kind === "initiation") return steps === 0 ? "Init" : `step ${steps} after Init`;
  return kind === "consecution" ? (action ?? "Next") : action;
}
