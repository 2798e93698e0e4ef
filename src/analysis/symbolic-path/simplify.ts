// NOTE(carried state): the cost of a step must depend on what is still open, and not on the length of the path. Two
// reductions remove the rest, and keep the set of last states. A part that has one value under the constraints becomes
// that constant. Constraints that share no input with the states are dropped: they are satisfiable, and no later move
// can mention their inputs.
import { createMachine, decode, rootContext, type Sym } from "../../../encodings/tla/index.ts";
import { identical } from "../../../encodings/tla/values/equal.ts";
import { noSpan } from "../../base/span.ts";
import type { Program } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/index.ts";
import { abandonAfter, tuning } from "../../runtime/index.ts";
import { not, type Term, TRUE } from "../../solver/term/term-table.ts";
import { BitSolver } from "./bit-solver.ts";
import { Circuit, defaultOf, type Input, type InputValue, type Valuation } from "./circuit.ts";
import { Copier, type Substitution } from "./copier.ts";
import { decide } from "./satisfy.ts";
import { conjunctsOf, leavesOf, sliceOf, supportOf, unitsOf } from "./slice.ts";
import type { Solving } from "./solving.ts";

/** The end of a path as formulas. */
export interface Frontier {
  readonly circuit: Circuit;
  /** The state before the last, if a step leads from it, and the last state. */
  readonly states: readonly (readonly Sym[])[];
  readonly constraints: readonly Term[];
}

/** Returns an equivalent frontier in a circuit of its own, and the inputs that remain in it. `model` satisfies the
 *  constraints. Only the parts that are connected with the `touched` inputs can have become constant. */
export function* simplify(
  program: Program,
  frontier: Frontier,
  model: Valuation,
  touched: ReadonlySet<Input>,
): Solving<Sliced> {
  const propagated = sliced(withoutUnits(frontier));
  const forced = yield* forcedParts(program, propagated, model, touched);
  const { frontier: result, live } = forced === null ? propagated : sliced(withoutUnits(propagated.frontier, forced));
  // the last copy leaves the garbage of the others behind
  return { frontier: copied(result, {}), live };
}

/** Copies a frontier into a circuit, by default a new one. */
export function copied(from: Frontier, substitution: Substitution, circuit = new Circuit()): Frontier {
  const copier = new Copier(from.circuit, circuit, substitution);
  const states = from.states.map((state) => state.map((sym) => copier.sym(sym)));
  const constraints = from.constraints.map((term) => copier.term(term));
  return { circuit, states, constraints: conjunctsOf(circuit, constraints) };
}

/** Copies a frontier at least once, and until its constraints state no value. */
function withoutUnits(frontier: Frontier, substitution?: Substitution): Frontier {
  const unitsIn = ({ circuit, constraints }: Frontier): Valuation =>
    unitsOf(circuit, conjunctsOf(circuit, constraints));
  const stated = unitsIn(frontier);
  const copy = copied(frontier, substitution ?? { input: (input) => stated.get(input) });
  return unitsIn(copy).size === 0 ? copy : withoutUnits(copy);
}

/** A frontier without independent constraints, and its inputs. */
interface Sliced {
  readonly frontier: Frontier;
  readonly live: ReadonlySet<Input>;
}

/** Drops the constraints that share no input with the states. */
export function sliced(frontier: Frontier): Sliced {
  const { conjuncts, inputs } = sliceOf(frontier.circuit, frontier.constraints, leavesOf(frontier.states.flat()));
  return { frontier: { ...frontier, constraints: conjuncts }, live: inputs };
}

/** A part of a frontier that may be constant: `keeps` says that it has its value of the model. */
type Candidate = { readonly keeps: Term } & (
  | { readonly kind: "input"; readonly input: Input; readonly value: InputValue }
  | { readonly kind: "guard"; readonly guard: Term; readonly truth: boolean }
  | { readonly kind: "value"; readonly sym: Sym; readonly value: Value }
);

/** Computes the backbone: the candidates that no model changes. Null if there is none, or the budget does not suffice. */
function* forcedParts(
  program: Program,
  { frontier, live }: Sliced,
  model: Valuation,
  touched: ReadonlySet<Input>,
): Solving<Substitution | null> {
  const { circuit } = frontier;
  const { terms } = circuit.m;
  const { seconds, conflicts } = tuning.paths.backbone;
  const present = [...live].filter((input) => touched.has(input));
  if (present.length === 0) return null;
  const roots = present.map((input) => circuit.equals(input, model.get(input) ?? defaultOf(input)));
  const { conjuncts, inputs } = sliceOf(circuit, frontier.constraints, { guards: roots, integers: [] });
  const changesOne = (open: readonly Candidate[]): Term => not(terms.all(open.map(({ keeps }) => keeps)));
  const filtered = abandonAfter(seconds, () => {
    const solver = new BitSolver(terms, conjuncts, "exact");
    let open = candidatesOf(program, frontier, model, inputs);
    while (open.length > 0) {
      const other = solver.check(changesOne(open), conflicts);
      if (typeof other === "string") return { open, isProved: other === "unsat" };
      open = open.filter(({ keeps }) => other.truth(keeps));
    }
    return undefined;
  });
  if (filtered === undefined) return null;
  const { open, isProved } = filtered;
  if (!isProved && (yield* decide(circuit, [...conjuncts, changesOne(open)], new Map(), seconds)) !== "unsat")
    return null;
  const values = new Map(open.flatMap((part) => (part.kind === "input" ? [[part.input, part.value]] : [])));
  return {
    input: (input) => values.get(input),
    guards: new Map(open.flatMap((part) => (part.kind === "guard" ? [[part.guard, part.truth]] : []))),
    values: new Map(open.flatMap((part) => (part.kind === "value" ? [[part.sym, part.value]] : []))),
  };
}

/** Returns the inputs, and the guards, integers and whole variables that depend on one of them. */
function candidatesOf(
  program: Program,
  { circuit, states }: Frontier,
  values: Valuation,
  inputs: ReadonlySet<Input>,
): readonly Candidate[] {
  const { m } = circuit;
  const model = circuit.under(values);
  const cx = rootContext({ ...createMachine(program, "integers"), m }, null, null);
  const { guards, integers } = leavesOf(states.flat());
  const variables = states.flat().filter(({ kind }) => kind === "set" || kind === "function" || kind === "union");
  const parts = [
    ...guards.map((guard): Candidate => {
      const truth = model.truth(guard);
      return { kind: "guard", guard, truth, keeps: truth ? guard : not(guard) };
    }),
    ...[...integers, ...new Set(variables)].map((sym): Candidate => {
      const value = decode(m, sym, model);
      return { kind: "value", sym, value, keeps: identical(cx, sym, m.ground(value), noSpan) };
    }),
  ];
  const isTouched = ({ keeps }: Candidate): boolean => [...supportOf(circuit, [keeps])].some((one) => inputs.has(one));
  const ofInputs = [...inputs].map((input): Candidate => {
    const value = values.get(input) ?? defaultOf(input);
    return { kind: "input", input, value, keeps: circuit.equals(input, value) };
  });
  return [...ofInputs, ...parts.filter((part) => part.keeps === TRUE || isTouched(part))];
}
