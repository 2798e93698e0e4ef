// The backward source of lemmas. A counterexample to induction is a step into a bad state. Its cube has the literals of
// the weakest precondition of that bad state which hold before the step, and further ones that generalize them.
//
// Take the property that no two processes are inside, and a step of `Enter(p)` with the guard `pc[p] = "ready"`. The cube
// has `pc[p] = "ready"`, `pc[q] = "inside"` and `p # q`. No sampled state satisfies the first two, which gives the lemma
// `\A p, q \in Proc : pc[p] = "ready" => pc[q] # "inside"`.
import { conjunctsOf, not, or } from "../../logic/connectives.ts";
import { holds, isIn, isScalar } from "../../logic/evaluate.ts";
import { all } from "../../logic/formulas.ts";
import {
  boundBy,
  type Frame,
  isComparison,
  type Node,
  node,
  use,
  type Variable,
  variableOf,
} from "../../logic/node.ts";
import { primed, unprimed } from "../../logic/primed.ts";
import { expanded, substitute, withParts } from "../../logic/rewrite.ts";
import type { Survey } from "../../sample/survey.ts";
import { addComparisons } from "./comparisons.ts";
import { costs, surchargeOf } from "../cost.ts";
import { Cube } from "./cube.ts";
import { flatten } from "./flatten.ts";
import { followStep, type Transition } from "./follow-step.ts";
import { applyRules, instantiate, type Rule } from "./instantiate.ts";
import { addRelations, type RecordRelation } from "./predicate-instances.ts";

/** Why a counterexample is one: a formula that holds in its first state, in its second, or on its step. */
export interface Violation {
  readonly formula: Node;
  readonly about: "state" | "successor" | "step";
}

/** What is known of the spec before the counterexample. */
export interface Background {
  readonly next: Node;
  readonly survey: Survey;
  /** The lemmas of the forward source. */
  readonly rules: readonly Rule[];
  readonly relations: readonly RecordRelation[];
}

/** Returns the cube of a counterexample. */
export function preconditionOf(
  { formula, about }: Violation,
  at: Frame,
  { next, survey, rules, relations }: Background,
): Cube {
  const cube = new Cube(at, survey);
  let completed: readonly Node[] = [];
  if (about === "state") cube.assume(formula);
  else {
    const step = followStep(cube, next);
    completed = assumeAfter(cube, step, about === "step" ? formula : primed(formula, step.changed));
    for (const guard of step.guards) cube.assume(guard);
  }
  cube.mergeEqualVariables();
  applyRules(cube, rules);
  instantiate(cube);
  cube.mergeEqualVariables();
  flatten(cube);
  cube.mergeEqualVariables();
  addComparisons(cube);
  addRelations(cube, relations);
  if (completed.length === 0) return cube;
  const members = completed.flatMap((universal) => accelerate(cube, cube.updated(universal)));
  const { size } = cube.variables;
  flatten(cube);
  if (cube.variables.size > size) addComparisons(cube);
  for (const { formula, cost, origin } of cube.literals) {
    if (!formula.free.some((x) => members.includes(x))) continue;
    cube.remove(formula);
    cube.add(formula, cost + costs.lastMember, origin);
  }
  return cube;
}

/** Assumes that a formula holds on the step. Returns its conjuncts with \A that were false before the step. */
function assumeAfter(cube: Cube, { inOldState }: Transition, formula: Node): readonly Node[] {
  const completed: Node[] = [];
  const open = (f: Node): void => {
    const [set, body] = f.parts;
    const x = boundBy(f);
    if (f.isPrimed && f.op === "and") return f.parts.forEach(open);
    if (f.isPrimed && f.op === "or")
      return f.parts
        .filter((part) => holds(part, cube.at))
        .slice(0, 1)
        .forEach(open);
    if (f.isPrimed && f.op === "some" && x !== undefined) {
      if (set.isPrimed) return open(withParts(f, [cube.resolved(inOldState(set)), body]));
      const witness = holds(f, cube.at) ? x.witness : undefined;
      return witness === undefined ? undefined : open(substitute(body, x, cube.element(x.name, set, witness)));
    }
    cube.assume(inOldState(f));
    // The lemma held before the step. If it said `a = b` there, then `c # b` can also be stated as `c # a`.
    if (f.isPrimed && isComparison(f)) cube.add(not(unchanged(f)), costs.weakened + surchargeOf(f), "implied");
    if (!f.isPrimed || f.op !== "all" || x === undefined) return;
    for (const part of conjunctsOf(expanded(body))) {
      const before = unchanged(all(x, set, part));
      if (holds(before, cube.at)) cube.assume(before);
      else completed.push(before);
    }
  };
  open(formula);
  return completed;
}

const unchanged = (f: Node): Node => unprimed(f, (index) => node({ op: "state", index }));

/** Only a fact up to this cost may stand in for the body of a quantifier. */
const maxFactCost = 2.5;

/**
 * If the step makes `\A q \in Q : P(q)` true by making P true of n, further steps may do so for other members. So each
 * fact G(n) gives the literal `\A q \in Q : P(q) \/ G(q)`. From "a quorum has voted", this makes "a quorum has voted or
 * can still vote", and the search need not unroll the quorum member by member. Returns each such n, if Q is a
 * variable of the cube.
 */
function accelerate(cube: Cube, universal: Node): readonly Variable[] {
  const q = universal.op === "all" ? boundBy(universal) : undefined;
  if (q === undefined) return [];
  const [set, body] = universal.parts;
  const exceptions = [...cube.variables.keys()].filter(
    (n) => isScalar(n.value) && isIn(n.value, cube.valueOf(set)) && !holds(substitute(body, q, use(n)), cube.at),
  );
  for (const n of exceptions) {
    for (const { formula: fact, cost, origin } of cube.literals) {
      const isEquation = (fact.op === "=" || fact.op === "#") && fact.parts.some((part) => variableOf(part) === n);
      const isAboutState = fact.free.includes(n) && fact.reads !== 0n && fact.op !== "all" && !isEquation;
      if (!isAboutState || origin === "guess" || cost > maxFactCost) continue;
      const weaker = all(q, set, or(body, substitute(fact, n, use(q))));
      const factCost = fact.op === "<=" ? 0.9 : cost;
      if (weaker.op === "all") cube.add(weaker, costs.universal + surchargeOf(universal) + factCost / 2, "guess");
    }
  }
  return variableOf(set) === undefined ? [] : exceptions;
}
