// The additional TLC runs of `talus compare`: one for the temporal properties, and one that dumps TLC's states when
// their number differs from ours. An `Opinion` is one checker's result on one temporal property.
import {
  type Enumeration,
  firstOnlyIn,
  type LostState,
  type Opinion,
  type Opinions,
  opinionsOf,
  type Party,
} from "../../analysis/compare/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import {
  type BoundedContext,
  livenessModel,
  readDump,
  readState,
  type TlcAnswer,
  type TlcLasso,
  type TlcModel,
} from "../../analysis/tlc/index.ts";
import type { Trace } from "../../core/trace/index.ts";

/** Runs TLC on a generated model. */
export type RunTlc = (tlcModel: TlcModel) => Promise<TlcAnswer>;

/** The parts of a model that every TLC run receives. */
export type TlcContext = Omit<BoundedContext, "invariants" | "checkDeadlock" | "properties">;

/**
 * Checks the temporal properties with TLC, in a separate run without a bound. `nameOf` gives a property's name in TLC's
 * configuration.
 */
export function opinionsOfTlc(
  problem: Problem,
  names: readonly string[],
  { nameOf, ...context }: TlcContext & { readonly nameOf: (name: string) => string },
  run: RunTlc,
): Promise<Opinions> {
  const variables = problem.program.variables.map((v) => v.name);
  return opinionsOf("TLC", names, async (properties): Promise<Opinion> => {
    const answer = await run(livenessModel({ ...context, properties: properties.map(nameOf) }));
    if (answer.kind === "missing") return { kind: "open", reason: answer.reason };
    if (answer.kind === "stopped") return { kind: "open", reason: "it timed out", spent: true };
    const { verdict, text, lasso } = answer.run;
    if (verdict.kind === "holds") return { kind: "holds", steps: null };
    if (verdict.kind !== "violated") return { kind: "open", reason: text.split("\n").slice(0, 3).join(" ") };
    if (verdict.of !== "liveness") return { kind: "open", reason: "it reports the safety part of the property" };
    return { kind: "violated", trace: lasso === null ? null : traceOf(lasso, variables) };
  });
}

/** Parses TLC's counterexample; null if one of its states cannot be read. */
function traceOf({ states, loop }: TlcLasso, variables: readonly string[]): Trace | null {
  const parsed = states.map((text) => readState(text, variables)).filter((values) => values !== null);
  if (parsed.length < states.length) return null;
  return { variables, states: parsed.map((values) => ({ values, action: null })), loop };
}

/**
 * If TLC and the reference enumeration count different numbers of states, returns the first state that only one of them
 * has. This runs TLC again.
 */
export async function lostByTlc(
  { distinct: counts, open: undecidedReason }: Party,
  problem: Problem,
  enumeration: Enumeration | null,
  bounded: TlcModel,
  run: RunTlc,
): Promise<LostState | null> {
  if (enumeration === null || undecidedReason !== null) return null;
  if (counts === null || counts.found === counts.expected) return null;
  const file = "states.dump";
  const answer = await run({ ...bounded, arguments: [...bounded.arguments, "-dump", file], result: file });
  const variables = problem.program.variables.map((v) => v.name);
  const dumped = answer.kind === "ran" && answer.result !== null ? readDump(answer.result, variables) : null;
  if (dumped === null) return null;
  // TLC also dumps the states outside the constraints, so test against all states that the enumeration has seen.
  const surplus = dumped.find((values) => !enumeration.knows(values));
  if (surplus !== undefined)
    return { foundBy: "TLC", missedBy: "enumeration", variables, values: surplus, depth: null };
  const tlcStates = dumped.map((values) => ({ values, depth: 0 })); // a dump has no depths
  const missing = firstOnlyIn(enumeration.states, tlcStates);
  return missing === null ? null : { foundBy: "enumeration", missedBy: "TLC", variables, ...missing };
}
