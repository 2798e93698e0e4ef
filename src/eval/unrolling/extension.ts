import { invariant } from "../../base/invariant.ts";
import { remember } from "../../base/remember.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { not, type Term } from "../../solver/term/term-table.ts";
import { type Machine, predicate, type StateSym } from "../symbolic/index.ts";
import { createMachine } from "./create-machine.ts";

/** Evaluates the expressions of a module that extends the spec, such as a certificate, in the states of the spec's machine. */
export interface Extension {
  /** Shares its terms and values with the spec's machine. */
  readonly machine: Machine;
  readonly toOwn: (state: StateSym) => StateSym;
  readonly toSpec: (state: StateSym) => StateSym;
  /** Returns the condition that the predicate evaluates to TRUE in a state of the spec's machine. */
  readonly holds: (e: Expr, state: StateSym) => Term;
}

/** Precondition: both programs have the same variables, in any order. */
export function extensionOf(spec: Machine, program: Program): Extension {
  const machine = { ...createMachine(program, "integers", { ...spec.limits, size: 0 }), m: spec.m };
  const toOwn = remember((state: StateSym) => reordered(state, spec.program, program));
  const holds = (e: Expr, state: StateSym): Term => {
    const found = predicate(machine, e, toOwn(state), null);
    return spec.m.terms.and(found.holds, not(found.fails));
  };
  return { machine, toOwn, toSpec: (state) => reordered(state, program, spec.program), holds };
}

/** Returns a state of one program in the order of another's variables. */
export function reordered<T>(state: readonly T[], from: Program, to: Program): readonly T[] {
  const order = to.variables.map(({ name }) => from.variables.findIndex((v) => v.name === name));
  invariant(!order.includes(-1), "a module that extends the spec has the spec's variables");
  return order.map((v) => state[v]);
}
