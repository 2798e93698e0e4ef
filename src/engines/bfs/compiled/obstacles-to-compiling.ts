// The precondition of the compiled search. It lists every obstacle, so that the user need not remove them one at a time.
import { isBuiltIn, noSpan, type Span } from "../../../base/span.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import { type Effect, effectOf, isDrawnOnce, mayHave } from "../../../core/ir/effects.ts";
import type { Argument, Expr, Problem, Program } from "../../../core/ir/ir.ts";
import { mayCreateModelValue } from "../../../core/ir/may-create-model-value.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { evaluatedParts } from "../../../core/ir/reachable.ts";
import { printValue } from "../../../core/value/print.ts";
import type { Obstacle } from "../../shared/states/counters.ts";
import type { BreadthFirstSettings } from "../explore-options.ts";
import { splitLevelBounds } from "./level-bounds.ts";
import { isRefutation } from "../../../semantics/verdict/fact.ts";
import { factsBehind } from "../../../semantics/verdict/facts-behind.ts";

/** A failed Assert traps like any error, and files and the environment stay the same during a run. */
const harmless: readonly Effect[] = ["assert", "outside", "property"];

/** Returns why only the interpreter can run this search; nothing if it may be compiled. */
export function obstaclesToCompiling(given: Problem, settings: BreadthFirstSettings): readonly Obstacle[] {
  const { checkpoints, onState, onLeftOut, profiler, periodic } = settings;
  const ofSettings: readonly (readonly [applies: boolean, reason: string, remedy?: string])[] = [
    [given.program.variables.length === 0, "the spec has no variables"],
    [settings.depthFirst === true, "the search is depth-first"],
    [factsBehind(checkpoints?.saved?.warnings ?? []).some(isRefutation), "an earlier circuit was refuted"],
    [profiler !== undefined, "the search is profiled"],
    [onState !== undefined || onLeftOut !== undefined, "each state is observed"],
    [periodic !== undefined, "the model has _PERIODIC"],
    [checksOf(given, "possible").length > 0, "the model has _POSSIBLE", "ask for a witness instead"],
    [given.program.skipsUndefined === true, "undefined values are skipped"],
  ];
  const found = ofSettings.flatMap(([applies, reason, remedy]) => (applies ? { reason, remedy } : []));
  const ofSpec = allowedEffects(given, settings.wantsGraph).flatMap(([e, allowed]) =>
    obstaclesIn(given.program, e, [...harmless, ...allowed]),
  );
  const byPlace = new Map(ofSpec.map((one) => [`${one.reason} ${one.span?.file} ${one.span?.start}`, one]));
  return [...found, ...byPlace.values()];
}

/**
 * Returns the expressions that the search evaluates, with the further effects that each may have.
 * - No circuit evaluates Init, and its random values are the same each time that it is enumerated.
 * - A state that prints traps; see NOTE(transcript). But the kernel skips the constraints and the VIEW of known states,
 *   and the atoms of a graph evaluate actions again.
 */
function allowedEffects(given: Problem, wantsGraph: boolean): readonly (readonly [Expr, readonly Effect[]])[] {
  const { init, next, view, checks, fairness, liveness } = wantsGraph ? given : splitLevelBounds(given).problem;
  const prints: readonly Effect[] = wantsGraph ? [] : ["print"];
  const rows: readonly (readonly [Expr | null | undefined, readonly Effect[]])[] = [
    [init, ["random", "print"]],
    [next, prints],
    [view?.expr, []],
    ...checks.map(({ expr, role }) => [expr, role === "required" ? prints : []] as const),
    // a graph has a VIEW only if a temporal formula reads the queue, which is an effect
    ...(wantsGraph ? [...fairness, ...liveness.map(({ expr }) => expr)] : []).map((e) => [e, []] as const),
  ];
  return rows.flatMap(([e, allowed]) => (e == null ? [] : [[e, allowed] as const]));
}

/** An operator inside a standard module is reported where the spec calls that module, and under the called name. */
function obstaclesIn(program: Program, root: Expr, allowed: readonly Effect[]): readonly Obstacle[] {
  const found: Obstacle[] = [];
  const seen = new Set<Argument>();
  const open: (readonly [e: Argument, caller: Argument])[] = [[root, root]];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const [e, outer] = next;
    if (seen.has(e)) continue;
    seen.add(e);
    const caller = isWritten(e.span) ? e : outer;
    const obstacle = obstacleAt(program, e, nameOf(program, caller), allowed);
    if (obstacle !== null) found.push({ ...obstacle, ...(isWritten(caller.span) && { span: caller.span }) });
    for (const part of evaluatedParts(e, program).toReversed()) open.push([part, caller]);
  }
  return found;
}

const isWritten = (span: Span): boolean => span !== noSpan && !isBuiltIn(span);

function nameOf({ definitions }: Program, e: Argument): string {
  if (e.kind === "apply") return definitions[e.definition].name;
  if (e.kind !== "builtin") return "an operator";
  const [key] = e.arguments;
  return e.operator === "TLCGet" && key.kind === "literal" ? `TLCGet(${printValue(key.value)})` : e.operator;
}

function obstacleAt(program: Program, e: Argument, name: string, allowed: readonly Effect[]): Obstacle | null {
  if (allowed.includes("print") && printsOnce(program, e))
    return { reason: `${name} is a constant that prints`, remedy: "print it in an ASSUME" };
  if (e.kind !== "builtin") return null;
  if (e.operator === "\\cdot") return { reason: "\\cdot composes actions", remedy: "write them as one action" };
  if (e.operator === "OutsideValue" && mayCreateModelValue(program, e))
    return { reason: `${name} may create a model value`, remedy: "declare it in the configuration" };
  const effect = effectOf(e);
  if (effect === null || allowed.includes(effect)) return null;
  const [what, remedy] = explanations[effect] ?? ["reads or changes the state of the search", "remove it"];
  return { reason: `${name} ${what}`, remedy };
}

const mayPrint = mayHave(["print"]);

/** An evaluator keeps the value of a constant, so its line would be lost if an evaluation is muted or discarded. */
const printsOnce = (program: Program, e: Argument): boolean =>
  isDrawnOnce(program, e) && mayPrint(program, e) && mentionedVariables(program, e).size === 0;

const explanations: Readonly<Partial<Record<Effect, readonly [what: string, remedy: string]>>> = {
  print: ["is in a constraint or a VIEW, or the model has a temporal property", "remove it"],
  random: ["is random", "choose with \\E, or draw only in Init"],
  level: [
    "is read outside a bound on the level, or the model has a temporal property",
    "make it a conjunct of a CONSTRAINT, without variables",
  ],
  behaviour: ["reads the behaviour so far", "keep the needed history in a variable"],
  "write-file": ["writes a file", "remove it"],
};
