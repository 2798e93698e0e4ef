// Compares the checkers ("parties") on temporal properties. Each checker has a result, its "opinion", on each property.
// The opinions on one property make one row of the comparison table, a `Point`.
import type { Trace } from "../../core/trace/trace.ts";
import { walkOf } from "../../semantics/lasso/index.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import { faultOf, faultText } from "./fault.ts";
import type { PartyName, Point } from "./point.ts";

/** One checker's result on a temporal property. */
export type Opinion =
  /** `trace` is the lasso, if it is known. */
  | { readonly kind: "violated"; readonly trace: Trace | null }
  /** It holds for all behaviours if `steps` is null, and otherwise for lassos of up to that many steps. */
  | { readonly kind: "holds"; readonly steps: number | null }
  /** The checker could not decide. `spent` means that a limit ended the search, so checking the properties one by one
   *  would not help. */
  | { readonly kind: "open"; readonly reason: string; readonly spent?: boolean };

/** One checker's result on each property, by name. */
export interface Opinions {
  readonly party: PartyName;
  readonly on: ReadonlyMap<string, Opinion>;
}

/** Runs a checker on all properties at once, and then on each one alone, unless all hold or a limit was reached. */
export async function opinionsOf(
  party: PartyName,
  names: readonly string[],
  runChecker: (names: readonly string[]) => Promise<Opinion>,
): Promise<Opinions> {
  const combined = await runChecker(names);
  const on = new Map(names.map((name) => [name, combined]));
  const isFinal = combined.kind === "holds" || (combined.kind === "open" && combined.spent === true);
  if (!isFinal && names.length > 1) for (const name of names) on.set(name, await runChecker([name]));
  return { party, on };
}

/** Converts an engine's verdicts to its result on the properties `names`. */
export function opinionIn(verdicts: readonly Verdict[], names: readonly string[]): Opinion {
  const [verdict] = verdicts;
  if (verdict.kind === "violated" && verdict.of === "liveness") return { kind: "violated", trace: verdict.trace };
  if (verdict.kind === "holds" && names.every((name) => verdict.temporal?.includes(name)))
    return { kind: "holds", steps: verdict.complete ? null : verdict.depth };
  const unknown = verdicts.find((v) => v.kind === "unknown");
  if (unknown !== undefined) {
    const { reason, detail } = unknown;
    return { kind: "open", reason: detail === "" ? reason : detail, spent: reason !== "incomplete" };
  }
  const fault = faultOf(verdict);
  return { kind: "open", reason: fault === null ? "it has no result" : faultText(fault) };
}

/** Returns the counterexamples with names for their files, such as `check_Liveness1` for the first property. */
export function behavioursIn(
  all: readonly Opinions[],
): readonly { readonly name: string; readonly finding: string; readonly trace: Trace }[] {
  return all.flatMap(({ party, on }) =>
    [...on].flatMap(([property, opinion], i) =>
      opinion.kind === "violated" && opinion.trace !== null
        ? [{ name: `${party}_Liveness${i + 1}`, finding: `liveness of ${property}`, trace: opinion.trace }]
        : [],
    ),
  );
}

/** Returns a point for each property. The checkers agree if none contradicts another, and two have the same result. */
export function opinionPoints(all: readonly Opinions[]): readonly Point[] {
  const names = [...new Set(all.flatMap(({ on }) => [...on.keys()]))];
  return names.map((name) => {
    const results = all.flatMap(({ party, on }) => {
      const opinion = on.get(name);
      return opinion === undefined ? [] : [{ party, opinion }];
    });
    return {
      what: `liveness of ${name}`,
      said: Object.fromEntries(results.map(({ party, opinion }) => [party, opinionText(opinion)])),
      ...agreementOn(name, results),
    };
  });
}

interface PartyOpinion {
  readonly party: PartyName;
  readonly opinion: Opinion;
}

/** Decides whether the checkers agree on one property. `agree` is null if their results are not enough to tell. */
function agreementOn(name: string, results: readonly PartyOpinion[]): Pick<Point, "agree" | "note"> {
  for (const a of results)
    for (const b of results)
      if (contradict(a.opinion, b.opinion))
        return { agree: false, note: `${a.party} says that ${name} is violated, and ${b.party} that it is not` };
  const open = results.flatMap(({ party, opinion }) =>
    opinion.kind === "open" ? [`${party}: ${opinion.reason}`] : [],
  );
  if (open.length > 0) return { agree: null, note: open.join("; ") };
  const violated = results.filter(({ opinion }) => opinion.kind === "violated");
  if (results.length > 1 && violated.length !== 1) return { agree: true, note: null };
  if (violated.length === 0) return { agree: null, note: `only ${results[0].party} has a result` };
  // The only counterexample is not known to lie within the others' bounds, so they neither confirm nor contradict it.
  const [{ party, opinion }] = violated;
  const steps = stepsOf(opinion);
  const lengthNote = steps > 0 ? `, which takes ${steps} ${steps === 1 ? "step" : "steps"}` : "";
  return { agree: null, note: `only ${party} has a counterexample${lengthNote}` };
}

/** Whether `a` has a counterexample within the range in which `b` claims that the property holds. */
function contradict(a: Opinion, b: Opinion): boolean {
  if (a.kind !== "violated" || b.kind !== "holds") return false;
  return b.steps === null || (a.trace !== null && stepsOf(a) <= b.steps);
}

/** Returns the length of a counterexample, including the step that closes its loop; 0 without one. */
function stepsOf(opinion: Opinion): number {
  return opinion.kind === "violated" && opinion.trace !== null ? walkOf(opinion.trace).walk.states.length - 1 : 0;
}

function opinionText(opinion: Opinion): string {
  switch (opinion.kind) {
    case "open":
      return "cannot tell";
    case "holds":
      return opinion.steps === null ? "holds" : `no violation up to ${opinion.steps}`;
    case "violated":
      return "violated";
  }
}
