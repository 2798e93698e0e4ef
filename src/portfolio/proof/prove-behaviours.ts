import type { Details } from "../../answer/index.ts";
import type { Span } from "../../base/span.ts";
import type { ProveReport } from "../../engines/prover/prove-options.ts";
import { constraintsOf, restricted } from "../../eval/verdict/restriction.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";
import type { Problem } from "../../core/ir/ir.ts";
import type { LivenessResult, LivenessTask } from "./prove-liveness.ts";

/** A report with what is known of whole behaviours, and the proofs of that. */
export interface WithBehaviours {
  readonly report: ProveReport;
  readonly certificates: NonNullable<Details["liveness"]>;
}

/** Adds the properties about whole behaviours to the report of a model without errors in any reachable state: a
 *  violation, or those that are proved, and an `unknown` for the others. `tell` takes what is known before each property,
 *  for a run that ends there. */
export async function withBehaviours(
  report: ProveReport,
  task: Omit<LivenessTask, "seconds" | "modules">,
  tell: (known: WithBehaviours) => void,
): Promise<WithBehaviours> {
  const { problem, run } = task;
  const { proveLiveness } = await import("./prove-liveness.ts");
  const certificates: NonNullable<Details["liveness"]>[number][] = [];
  const undecided = new Map<string, Undecided>();
  const known = (from: number): WithBehaviours => {
    const rest = problem.liveness.slice(from).map(({ name, span }) => [name, { ...cutShort, span }] as const);
    const open = new Map<string, Undecided>([...rest, ...undecided]);
    return { report: together(report, problem, open), certificates: certificates.filter((c) => !open.has(c.proves)) };
  };
  for (const [i, property] of problem.liveness.entries()) {
    const { name, span } = property;
    if (undecided.has(name)) continue;
    tell(known(i));
    run.reporter.note(`Looking for a fair behaviour that violates ${name}.`);
    const modules = certificates.map((c) => c.module);
    const left = run.left();
    const seconds = left === null ? null : left / (problem.liveness.length - i);
    const found = await proveLiveness(property, { ...task, seconds, modules });
    if (found.kind === "proved") certificates.push(...found.certificates);
    else if (found.kind === "violated") return { report: { ...report, verdicts: [found.verdict] }, certificates: [] };
    else undecided.set(name, { ...found, span });
  }
  return known(problem.liveness.length);
}

/** The report with the properties that are proved, and those that are not decided. */
function together(report: ProveReport, problem: Problem, undecided: ReadonlyMap<string, Undecided>): ProveReport {
  const names = [...new Set(problem.liveness.map((p) => p.name))].filter((name) => !undecided.has(name));
  const verdicts = report.verdicts.map((v) =>
    v.kind === "proved" && names.length > 0 ? { ...v, temporal: names } : v,
  );
  const open = constraintsOf(problem);
  return { ...report, verdicts: [...verdictsOf(undecided).map((v) => restricted(v, open)), ...verdicts] };
}

/** What is known of a property where the run ends without an answer. */
const cutShort = { kind: "unknown", reason: "incomplete", detail: "the run was cut short" } as const;

type Undecided = Extract<LivenessResult, { kind: "unknown" }> & { readonly span: Span };

/** A verdict for each reason, with the names of the properties. */
function verdictsOf(undecided: ReadonlyMap<string, Undecided>): readonly Verdict[] {
  const byReason = new Map<string, [string, Undecided][]>();
  for (const one of undecided) {
    const key = `${one[1].reason} ${one[1].detail}`;
    byReason.set(key, [...(byReason.get(key) ?? []), one]);
  }
  return [...byReason.values()].map((list) => {
    const [[, { reason, cause, detail, span }]] = list;
    const names = `${list.map(([name]) => name).join(", ")} ${list.length === 1 ? "was" : "were"} not decided`;
    return {
      kind: "unknown",
      depth: 0,
      reason,
      ...(cause === undefined ? {} : { cause }),
      detail: reason === "incomplete" ? `${names}: ${detail}` : names,
      otherwise: "no error",
      ...(list.length === 1 ? { span } : {}),
    };
  });
}
