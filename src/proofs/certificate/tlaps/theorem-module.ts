import type { Evaluator } from "../../../semantics/evaluator/index.ts";
import type { Argument, Definition, Expr, Program } from "../../../core/ir/ir.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { moduleText } from "../invariant/module-text.ts";
import { NameSupply } from "../../../frontend/print/name-supply.ts";
import { actionCases } from "./action-cases.ts";
import { behaviourOf, definitionsIn, partsOf } from "./behaviour.ts";
import { boundNames, type Claimed, constantFacts, counts } from "./constant-facts.ts";
import { proofLines } from "./proof-lines.ts";

/** A TLA+ module with a proof for TLAPS. */
export interface TheoremModule {
  readonly module: string;
  readonly text: string;
}

/** A theorem about the behaviours of a spec. */
export interface Claim {
  readonly init: Expr;
  readonly next: Expr;
  /** Name of the inductive invariant. */
  readonly invariant: string;
  /** Names of the invariants that it implies. */
  readonly implied: readonly string[];
  readonly open: Claimed;
}

/** Returns a module that extends the spec, with a TLAPS proof that the invariant is inductive, action by action, and
 *  implies the others. Null if the proof would need a definition that such a module cannot name, or TLC's order of values. Talus does not run
 *  TLAPS, and some steps may have to be split for its provers. */
export function theoremModule(model: Model, claim: Claim, evaluator: Evaluator): TheoremModule | null {
  const { lowered, config } = model;
  if (lowered === null) return null;
  const { program, names: scope } = lowered;
  const { init, next, implied } = claim;
  const behaviour = behaviourOf(model, init, next);
  const actions = actionCases(program, next);
  const [inductive, ...others] = [claim.invariant, ...implied].map((name) => lowered.find(name));
  if (behaviour === null || actions === null || inductive === null || others.includes(null)) return null;

  // Decide what the proof assumes about the constants, and which definitions it expands.
  const given = [...(config?.constants ?? []), ...(config?.replacements ?? [])].map((c) => c.name.text);
  const configured = new Set(given.filter((name) => scope.includes(name)));
  const replaced = (config?.replacements ?? []).flatMap(({ name: { text } }) => {
    const definition = lowered.find(text);
    return definition !== null && program.namespace.constants.has(definition.id) ? [{ name: text, definition }] : [];
  });
  const impliedBodies = others.flatMap((d) => d?.body ?? []);
  const whole: Expr = { kind: "and", items: [init, next, inductive.body, ...impliedBodies], span: next.span };
  const supply = new NameSupply(new Set([...scope, ...program.variables.map((v) => v.name)]));
  const constants = constantFacts(whole, { given: configured, replaced }, claim.open, evaluator, supply);
  const needed = partsOf(program, whole, constants.opaque);
  const isExpanded = (d: Definition): boolean => !constants.opaque.has(d.id) && !d.span.file.startsWith("<");
  // a LOCAL definition, one inside an INSTANCE with parameters, or one that the configuration overrides
  const isUnnameable = (d: Definition): boolean =>
    !program.namespace.definitions.has(d.id) || d.captured > 0 || configured.has(d.name);
  if (definitionsIn(program, needed).some((d) => isExpanded(d) && isUnnameable(d))) return null;
  if (needsTlc(needed)) return null;
  const namesIn = (...exprs: readonly Expr[]): readonly string[] =>
    exprs
      .flatMap((e) => definitionsIn(program, partsOf(program, e, constants.opaque)).filter(isExpanded))
      .map((d) => d.name);
  const usesCardinality = needed.some((e) => e.kind === "builtin" && e.operator === "Cardinality");
  const hasIntegers = claim.open.some(({ kind }) => kind !== "set");
  const isFinite = constants.facts.some((fact) => fact.startsWith("IsFiniteSet("));
  const ofSets = usesCardinality ? ["FiniteSetTheorems"] : isFinite ? ["FiniteSets"] : [];
  const libraries = [...(hasIntegers ? ["Integers"] : []), ...ofSets];

  // Name the parts of the module, and print it. An optional part is a list of at most one name.
  const module = supply.global(`${program.name.replace(/_proof$/, "")}_theorem`);
  const facts = supply.global("Constants");
  const atMostOne = usesCardinality ? [supply.global("AtMostOne")] : [];
  const subscriptName = /^\w+$/.test(behaviour.subscript) ? null : supply.global("Variables");
  const goals = implied.length === 0 ? [claim.invariant] : implied;
  const lines = [
    ...headerComment(module, goals),
    `EXTENDS ${[program.name, "TLAPS", ...libraries].join(", ")}`,
    "",
    ...(constants.declared.length === 0 ? [] : [`CONSTANTS ${constants.declared.join(", ")}`, ""]),
    `ASSUME ${facts} ==`,
    ...constants.facts.map((fact) => `  /\\ ${fact}`),
    "",
    ...atMostOne.flatMap((name) => countingLemma(name, boundNames(3, supply))),
    ...(subscriptName === null ? [] : [`${subscriptName} == ${behaviour.subscript}`, ""]),
    ...proofLines({
      ...behaviour,
      invariant: claim.invariant,
      goals,
      vars: subscriptName ?? behaviour.subscript,
      parts: subscriptName === null ? behaviour.parts : [subscriptName, ...behaviour.parts],
      // without quorums, the backend provers need no split
      conjuncts: constants.hasQuorums ? conjunctsOf(program, inductive) : [],
      facts: [facts, ...atMostOne],
      cases: actions.cases,
      initial: supply.global("Initially"),
      step: supply.global("Preserved"),
      names: {
        invariant: [claim.invariant, ...namesIn(inductive.body)],
        init: namesIn(init),
        next: [...actions.unfolded],
        implied: [...implied, ...namesIn(...impliedBodies)],
      },
      namesOf: ({ expr }) => namesIn(expr),
    }),
  ];
  return { module, text: moduleText(module, lines) };
}

/** Whether the proof may rest on facts that TLAPS lacks: that CHOOSE and folds take TLC's order of values, or that a set
 *  of unbounded values in a state is finite. */
function needsTlc(parts: readonly Argument[]): boolean {
  const isBuiltin =
    (...names: readonly string[]) =>
    (e: Argument) =>
      e.kind === "builtin" && names.includes(e.operator);
  const isOrdered = (e: Argument): boolean => e.kind === "choose" || isBuiltin("FoldElements")(e);
  const countsUnbounded = parts.some(counts) && parts.some(isBuiltin("Nat", "Int", "Seq"));
  return countsUnbounded || parts.some(isOrdered);
}

function headerComment(module: string, goals: readonly string[]): readonly string[] {
  const subject = `${goals.join(", ")} ${goals.length === 1 ? "holds" : "hold"}`;
  return [
    `(* Proof that ${subject} in every reachable state. Check it with TLAPS:`,
    `     tlapm ${module}.tla`,
    "   Talus has not run TLAPS. If a backend prover fails on a step, split that step.",
    "*)",
  ];
}

/** Specs often state mutual exclusion with a cardinality: `Cardinality(inside) <= 1`. */
const countingLemma = (name: string, [set, other, x]: readonly string[]): readonly string[] => [
  `LEMMA ${name} == \\A ${set} : (\\A ${x}, ${other} \\in ${set} : ${x} = ${other}) => Cardinality(${set}) <= 1`,
  `  <1> TAKE ${set}`,
  `  <1> HAVE \\A ${x}, ${other} \\in ${set} : ${x} = ${other}`,
  `  <1>1. CASE ${set} = {}`,
  "    BY <1>1, FS_EmptySet",
  `  <1>2. CASE ${set} # {}`,
  `    <2> PICK ${x} \\in ${set} : TRUE`,
  "      BY <1>2",
  `    <2> ${set} = {${x}}`,
  "      OBVIOUS",
  "    <2> QED",
  "      BY FS_Singleton",
  "  <1> QED",
  "    BY <1>1, <1>2",
  "",
];

/** Returns the conjuncts of an invariant as subexpression names such as `Inv!2`. A type invariant is not split. */
function conjunctsOf(program: Program, { name, body }: Definition): readonly string[] {
  const items = body.kind === "and" ? body.items : [];
  if (items.every((item) => item.kind === "builtin" && item.operator === "\\in")) return [name];
  return items.flatMap((item, i) => {
    const isNamed = item.kind === "apply" && item.arguments.length === 0;
    return isNamed ? conjunctsOf(program, program.definitions[item.definition]) : [`${name}!${i + 1}`];
  });
}
