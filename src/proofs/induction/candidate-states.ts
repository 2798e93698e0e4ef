import type { Expr, NamedExpr, Program, VariableId } from "../../core/ir/ir.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { levelOf } from "../../frontend/lower/levels.ts";
import type { Failure, FailureKind } from "../../../encodings/tla/context.ts";
import { type Machine, type Step, Unsupported, initialStep, predicate } from "../../../encodings/tla/index.ts";
import { isLimit } from "../../../encodings/tla/unwinding.ts";
import { FALSE, TRUE, type Term, not } from "../../solver/term/term-table.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { boundSequences, boundsLength, mentionsSequences } from "./bound-sequences.ts";
import { withGreatestWitness } from "./greatest-witness.ts";

/** All states that a predicate allows, as a guarded state. */
export interface CandidateStates {
  /** Its inputs and `taken` are to be asserted: then `state` ranges over a superset of the states, */
  readonly step: Step;
  /** of which these conditions leave exactly those where the predicate is TRUE when it is evaluated as a state
   *  predicate. */
  readonly holds: readonly Term[];
  /** The same conditions by conjunct. `step` depends on a "type" and on a "shape", which bounds a length, for example. */
  readonly tests: readonly {
    readonly written: Expr;
    readonly holds: readonly Term[];
    readonly role: "type" | "shape" | "lemma";
  }[];
  /** Where the predicate enumerates an infinite set. It may be TRUE there, so `holds` admits these states. */
  readonly doubts: readonly Failure[];
  /** `holds` excludes the states that exceed a limit of the evaluator. Initiation must then exclude them, too. */
  readonly assumesLimits: boolean;
}

/** The states that `candidate` allows. Its conjuncts `x \in S`, `x \subseteq S` and `x = e`, wherever they stand, say
 *  what the variables may be; with S constant the value is picked without spelling S out, and sequences are as long as
 *  other conjuncts allow. All other conjuncts are evaluated on the state that was picked, as predicates: evaluated as
 *  Init is, both sides of `x = 0 \/ f[x] > 0` would have to make sense, and states would be lost. Where these conjuncts
 *  do not fix every variable the whole candidate is explored as Init is, and evaluated again. Throws `Unsupported`
 *  where that leaves a variable open.
 *
 *  Precondition of every proof by induction: no state in which the candidate is TRUE is missing. So it also throws where
 *  picking a value may fail although the membership test succeeds; see `losesStates`. The exception is `size` > 0: sets and
 *  sequences that nothing bounds then have up to so many elements, and `machine.omissions` records it. */
export function candidateStates(
  machine: Machine,
  candidate: NamedExpr,
  size = 0,
  { step, isExploredWhole, choosesStrings }: TypedState = typedState(machine, candidate, size),
): CandidateStates {
  const { program } = machine;
  const { constant, dependent, others } = partition(program, candidate);
  const hasSequences = [...constant, ...dependent].some((c) => isSequenceType(program, c.assignment?.expr ?? c.expr));
  const isShape = (e: Expr): boolean => isExploredWhole || (hasSequences && boundsLength(sized(machine, size), e));
  const freshBefore = machine.strings?.fresh.size;
  // after a failure the picked value may lie outside its set; and a union may be unable to test its own elements
  const isPickedExactly = step.failures.length === 0;
  const doubtful = constant.filter((c) => !isPickedExactly || hasUnion(program, c.expr));
  const tests = [...doubtful, ...dependent, ...others].flatMap((c) => {
    const { holds, fails, failures } = predicate(machine, withGreatestWitness(program, c.expr), step.state, null);
    if (isPickedExactly && doubtful.includes(c) && failures.every((f) => isInfinite(f) || isLimit(f))) return [];
    // whether a quantifier meets an undefined operand depends on the order of the strings that fresh ones stand for
    const hasFresh = choosesStrings || machine.strings?.fresh.size !== freshBefore;
    const doubts = hasFresh ? failures : failures.filter(isInfinite);
    const doubt = machine.m.terms.any(doubts.map(({ guard }) => guard));
    const role = c.assignment !== null ? "type" : isShape(c.expr) ? "shape" : "lemma";
    const conditions = [holds, not(fails)].map((t) => machine.m.terms.or(t, doubt));
    return { written: c.expr, role, holds: conditions, doubts, failures } as const;
  });
  return {
    step,
    holds: tests.flatMap((t) => t.holds),
    tests,
    doubts: tests.flatMap((t) => t.doubts),
    assumesLimits: [step, ...tests].some(({ failures }) => failures.some(isLimit)),
  };
}

/** A guarded state that ranges over the types of a candidate. */
export interface TypedState {
  readonly step: Step;
  /** The types left a variable open, so the other conjuncts were explored too. */
  readonly isExploredWhole: boolean;
  readonly choosesStrings: boolean;
}

/** Picks the state of `candidateStates`, and throws what that throws. */
export function typedState(machine: Machine, candidate: NamedExpr, size: number): TypedState {
  const picking = sized(machine, size);
  let step = initialStep(picking, typeFormula(machine, candidate, size));
  const isExploredWhole = openVariables(step).length > 0;
  if (isExploredWhole) step = initialStep(picking, typeFormula(machine, candidate, size, true));
  const wrong = step.failures.find((f) => f.guard === TRUE || (f.guard !== FALSE && losesStates[f.kind]));
  if (wrong !== undefined && wrong.kind !== "unassigned")
    throw new Unsupported(
      `the elements of a set in ${candidate.name} cannot be enumerated: ${wrong.kind === "infinite" ? "the set is infinite" : "some cannot be evaluated or compared"}`,
      wrong.span,
    );
  refuseOpen(
    step,
    candidate,
    untypedVariables(machine.program, candidate).map((v) => v.name),
  );
  return { step, isExploredWhole, choosesStrings: machine.strings?.chosenAt != null };
}

/** Returns the formula that `typedState` explores: the types, with the bounds of sequences that other conjuncts give.
 *  `isWhole`: those conjuncts follow. Throws `Unsupported`. */
export function typeFormula(machine: Machine, candidate: NamedExpr, size: number, isWhole = false): Expr {
  const { all, constant, dependent, others } = partition(machine.program, candidate);
  const written = all.map((c) => c.expr);
  const items = [...constant, ...dependent, ...(isWhole ? others : [])].map(({ expr, assignment }) =>
    assignment === null ? expr : withBounds(sized(machine, size), assignment, written),
  );
  return { kind: "and", items, span: candidate.span };
}

const sized = (machine: Machine, size: number): Machine =>
  size === 0 ? machine : { ...machine, limits: { ...machine.limits, size } };

/** Divides the conjuncts by whether they assign a variable, and whether from a constant set. */
function partition(
  program: Program,
  candidate: NamedExpr,
): Readonly<Record<"all" | "constant" | "dependent" | "others", ReturnType<typeof classified>>> {
  const all = classified(program, candidate);
  return {
    all,
    constant: all.filter((c) => c.assignment?.constant === true),
    dependent: all.filter((c) => c.assignment?.constant === false),
    others: all.filter((c) => c.assignment === null),
  };
}

/** Whether a type may mix kinds of values, as `Nat \union {"none"}` does, whose membership test fails. */
const hasUnion = reaches((e) => e.kind === "builtin" && (e.operator === "\\union" || e.operator === "UNION"));

/** Whether the failure is the enumeration of an infinite set, which says nothing about the value of the expression. */
export const isInfinite = ({ kind }: Failure): boolean => kind === "infinite";

/** Returns the candidate together with the predicate that chooses the constants. */
export function assumedBy(options: { readonly candidate: NamedExpr; readonly constantInit?: NamedExpr }): NamedExpr {
  const { candidate, constantInit } = options;
  if (constantInit === undefined) return candidate;
  return { ...candidate, expr: { kind: "and", items: [constantInit.expr, candidate.expr], span: candidate.span } };
}

/** Whether a failure while picking a value can lose states. An infinite set is enumerated as empty, although it has members.
 *  The other failures also occur when the candidate is evaluated as a predicate, or leave the other elements in place. */
const losesStates: Readonly<Record<FailureKind, boolean>> = {
  infinite: true,
  element: false,
  unassigned: false, // `refuseOpen` reports it
  apply: false,
  assert: false,
  case: false,
  choose: false,
  compare: false,
  divide: false,
  endless: false,
  except: false,
  print: false,
  exponent: false,
  interval: true,
  field: false,
  head: false,
  kind: false,
  power: false,
  random: false,
  subseq: false,
  tail: false,
};

/** Variables that no conjunct of the candidate gives a set of values. */
export function untypedVariables(program: Program, candidate: NamedExpr): Program["variables"] {
  const typed = new Set(classified(program, candidate).map((c) => c.assignment?.variable ?? null));
  return program.variables.filter((v) => !typed.has(v.id));
}

/** Returns the conjuncts of a candidate: those that can assign a variable, in the order in which they do, and the others.
 *  `written` is the expression that `splitConjuncts` has for it. */
export function assignmentsAndTests(
  program: Program,
  candidate: NamedExpr,
): Readonly<Record<"assignments" | "tests", readonly { readonly written: Expr; readonly expr: Expr }[]>> {
  const conjuncts = classified(program, candidate);
  const found = conjuncts.flatMap((c) => (c.assignment === null ? [] : [{ ...c.assignment, written: c.expr }]));
  return {
    assignments: found.toSorted((a, b) => Number(b.constant) - Number(a.constant)),
    tests: conjuncts
      .filter((c) => c.assignment === null)
      .map((c) => ({ written: c.expr, expr: withGreatestWitness(program, c.expr) })),
  };
}

interface AssignmentConjunct {
  readonly variable: VariableId;
  readonly expr: Expr; // in the form that initial states are explored by
  readonly constant: boolean; // the right side mentions no variable
}

/** The conjuncts, each with its assignment. A quantified one assigns only a variable that nothing else does, and one that
 *  reads variables, such as `chosen \subseteq proposed`, only a variable without a constant type. */
function classified(
  program: Program,
  candidate: NamedExpr,
): readonly { readonly expr: Expr; readonly assignment: AssignmentConjunct | null }[] {
  const conjuncts = splitConjuncts(program, candidate).map(({ expr }) => ({
    expr,
    assignment: assignmentOf(program, expr),
  }));
  const assigned = new Set(conjuncts.map((c) => c.assignment?.variable));
  const typed = new Set(conjuncts.flatMap((c) => (c.assignment?.constant === true ? [c.assignment.variable] : [])));
  return conjuncts.map((conjunct) => {
    if (conjunct.assignment?.constant === false && typed.has(conjunct.assignment.variable))
      return { ...conjunct, assignment: null };
    const assignment = quantifiedAssignment(program, conjunct.expr);
    if (assignment === null || assigned.has(assignment.variable)) return conjunct;
    assigned.add(assignment.variable);
    return { ...conjunct, assignment };
  });
}

/** `\E A \in S : x = e` and `\E A \in S : x \in e`, where no variable occurs in S or e. */
function quantifiedAssignment(program: Program, e: Expr): AssignmentConjunct | null {
  if (e.kind !== "exists" || e.bindings.some(({ set }) => levelOf(program, set) > 0)) return null;
  const body = e.body.kind === "and" && e.body.items.length === 1 ? e.body.items[0] : e.body;
  const inner = assignmentOf(program, body) ?? quantifiedAssignment(program, body);
  return inner?.constant === true ? { ...inner, expr: { ...e, body: inner.expr } } : null;
}

function assignmentOf(program: Program, e: Expr): AssignmentConjunct | null {
  if (e.kind !== "builtin" || (e.operator !== "=" && e.operator !== "\\in" && e.operator !== "\\subseteq")) return null;
  const [named, right] = e.arguments;
  const left = named.kind === "lambda" ? named : throughNames(program, named);
  if (left.kind !== "variable" || right.kind === "lambda") return null;
  const { span } = e;
  const expr: Expr =
    e.operator !== "\\subseteq"
      ? { ...e, arguments: [left, right] }
      : {
          kind: "builtin",
          operator: "\\in",
          arguments: [left, { kind: "builtin", operator: "SUBSET", arguments: [right], span }],
          span,
        };
  return { variable: left.variable, expr, constant: levelOf(program, right) === 0 };
}

const isSequenceType = (program: Program, e: Expr): boolean =>
  e.kind === "builtin" && e.arguments.some((side) => side.kind !== "lambda" && mentionsSequences(program, side));

/** The assignment with its sequences bounded, if there are any. */
function withBounds(machine: Machine, { variable, expr }: AssignmentConjunct, conjuncts: readonly Expr[]): Expr {
  const { program } = machine;
  if (expr.kind !== "builtin" || expr.operator !== "\\in") return expr;
  const [left, type] = expr.arguments;
  if (type.kind === "lambda" || !mentionsSequences(program, type)) return expr;
  return { ...expr, arguments: [left, boundSequences(machine, program.variables[variable], type, conjuncts)] };
}

/** Ways through the exploration that leave a variable unassigned, or read one before it is assigned. */
function openVariables(step: Step): readonly unknown[] {
  return [...step.incomplete, ...step.failures.filter((f) => f.kind === "unassigned")];
}

/** `untyped`: variables that no conjunct gives a set of values. */
function refuseOpen(step: Step, candidate: NamedExpr, untyped: readonly string[]): void {
  if (openVariables(step).length === 0) return;
  const names = untyped.length > 0 ? untyped : [...new Set(step.incomplete.flatMap((i) => i.variables))];
  const place = step.failures.find((f) => f.kind === "unassigned")?.span ?? candidate.span;
  const what =
    names.length > 0
      ? `does not constrain ${names.join(", ")}: add a conjunct such as ${names[0]} \\in S`
      : "reads a variable before constraining it: the set S in a conjunct x \\in S must be constant";
  throw new Unsupported(`${candidate.name} ${what}`, place);
}
