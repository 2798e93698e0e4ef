import { overdueTest } from "../../src/runtime/index.ts";
import { remember } from "../../src/base/remember.ts";
import type { Program } from "../../src/core/ir/ir.ts";
import type { Profiler } from "../../src/core/profile/index.ts";
import { FALSE, TermTable } from "../../src/solver/term/term-table.ts";
import { type EncodingName, encodingNamed } from "../index.ts";
import type { IntegerEncoding } from "../integer-encoding.ts";
import { type Known, type Limits, type Machine, type StateSym, defaultLimits } from "./context.ts";
import type { IntegerTerm } from "./values/sym.ts";
import { SymTable } from "./values/sym-table.ts";

/** The tables and memos of one run of the symbolic evaluator. */
export function createMachine(
  program: Program,
  encoding: EncodingName,
  limits: Partial<Limits> = {},
  profiler: Profiler | null = null,
): Machine {
  const terms = new TermTable();
  profiler?.attach(() => terms.size);
  // each encoding has integers of its own; here they are opaque and never mixed
  const integers = encodingNamed(encoding, terms) as unknown as IntegerEncoding<IntegerTerm>;
  return {
    m: new SymTable(terms, integers, limits.totals, limits.richShapes),
    program,
    limits: { ...defaultLimits, ...limits },
    constants: new Map(),
    knownIn: remember((): Known => new Map(), new WeakMap<StateSym, Known>()),
    unshared: new Set(),
    levels: new WeakMap(),
    feasible: (conditions) => !conditions.includes(FALSE),
    suppose: () => {},
    example: () => null,
    constantValue: () => null,
    holdsInteger: () => false,
    omissions: [],
    exchanges: [],
    isTooDeep: false,
    exceeded: new Set(),
    doubts: [],
    hasSkippedOperand: false,
    expansions: null,
    freeChoices: null,
    skolems: null,
    strings: null,
    mayWarn: () => false,
    failsAtPrint: false,
    onPredicate: () => {},
    profiler,
    active: [],
    isOverdue: overdueTest(),
  };
}

/** Returns a machine that evaluates further predicates in the states of `main`, and knows what is feasible there. It has
 *  its own memos, doubts and omissions, so that `main` learns of none. Once `isOverdue` is true, its evaluation throws
 *  `Unsupported`, which leaves the shared tables intact. Precondition: those states have no total functions, Skolem
 *  constants or fresh strings. */
export function sideMachine(main: Machine, isOverdue: () => boolean): Machine {
  return {
    ...main,
    constants: new Map(),
    knownIn: remember((): Known => new Map(), new WeakMap<StateSym, Known>()),
    unshared: new Set(main.unshared),
    omissions: [],
    exceeded: new Set(),
    doubts: [],
    skolems: null,
    strings: null,
    onPredicate: () => {},
    profiler: null,
    active: [],
    isOverdue,
  };
}
