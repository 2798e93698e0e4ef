import { invariant } from "../../../base/invariant.ts";
import type { Span } from "../../../base/span.ts";
import { behaviourName } from "../../../core/ir/builtins.ts";
import { systemProperty } from "../../../core/ir/system-property.ts";
import type { LocalId, Expr, Program, VariableId } from "../../../core/ir/ir.ts";
import { isRegisterKey, isSettableKey } from "../../../core/ir/register-key.ts";
import { callOutside, fileWriteOf, Refusal } from "../../../core/outside/index.ts";
import type { Profiler } from "../../../core/profile/index.ts";
import { isFunction } from "../../../core/value/apply.ts";
import { equalValues, isInteger } from "../../../core/value/compare.ts";
import { printValue } from "../../../core/value/print.ts";
import { anyUnlisted } from "../../../core/value/unlisted.ts";
import type { Value } from "../../../core/value/value.ts";
import { evaluationDiagnostic } from "../catalogue.ts";
import { stableHash } from "../../../core/value/stable-hash.ts";
import { demand } from "./demand.ts";
import { exceptWarning } from "./except-warning.ts";
import { Failure, failConstruct, show, type Site } from "./failure.ts";
import { force } from "./force.ts";
import type { Outcome } from "./lazy.ts";
import { randomElement, randomSetOfSubsets, randomSubset } from "./random-choice.ts";
import { randomFrom } from "./random.ts";
import type { Sampler } from "./sampler.ts";
import type { Registers, Surroundings } from "./surroundings.ts";
import { evaluated, requireListed } from "./unlisted.ts";
import type { OrderComparison } from "./order-comparison.ts";
import type { Pins } from "./pins.ts";
import { Branches } from "./branches.ts";
import { type Interchange, Asymmetry } from "./asymmetry.ts";

/** What is being evaluated: decides how an unassigned variable is reported. */
export type Phase = "constant" | "state" | "init" | "next";

/** How a cached expression is used: as an argument, as a LET definition, or as either of them under a prime. */
export type CachedRole = "argument" | "definition" | "primed";

/** Returns a value and caches it. The two methods leave the cache as it is. */
interface RegisterCache<T> {
  (): T;
  readonly peek: () => T | undefined;
  readonly asConjunct: () => T;
}

/** Thrown by generated code when ENABLED has found a successor, where it cannot return. */
export const found = { found: true };

type Slots = readonly (Value | undefined)[];

function isSame(a: Slots, b: Slots): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return a.length === b.length;
}

/** The state that generated code works on, and the operators that need more than their operands. */
export class Machine {
  readonly program: Program;
  readonly current: Value[];
  readonly next: (Value | undefined)[];
  readonly branches: Branches;
  readonly spans: readonly Span[];
  readonly registers: Registers = new Map();
  /** Changes whenever another current state is loaded; generated code keeps what it derived from a state until then. */
  readonly epoch = { now: 0 };
  phase: Phase = "constant";
  /** Takes a state that a search has found; it is in `next` meanwhile. */
  out: (label: number, args: readonly Outcome[] | null) => void = () => undefined;
  /** The generator of the evaluation that goes on, made when it first draws, see NOTE(random). */
  random: (() => number) | null = null;
  /** Candidates that stand for the elements of an infinite set when a witness is searched; null: none, that is an
   *  error. */
  witnesses: readonly Value[] | null = null;
  /** With `witnesses`: the variables of the \E that occur only positively, which may miss a witness. So may an \E
   *  with primes, whose polarity as an argument is not known. Null, for a negation: none may. */
  positive: ReadonlySet<LocalId> | null = null;
  pins: Pins | null = null;
  /** What measures, and the expressions that generated code names to it by their index. */
  profiler: Profiler | null = null;
  profiled: readonly Expr[] = [];
  /** The values that may be exchanged, where the code was generated to look out for them. */
  interchange: Interchange | null = null;
  /** Null if an evaluation that depends on the order of those values is rejected at once. */
  orders: OrderComparison | null = null;
  /** Resolves the choices of actions, where the code was generated for that. */
  sampler: Sampler | null = null;
  /** States between two actions of a composition that a search has found, which TLC counts. */
  between = 0;
  /** Calls of TLCSet and of the operators that write files. */
  writes = 0;
  /** The iterations of this evaluation, in code for NOTE(hidden-errors). */
  iterations = 0;
  /** The states before the compositions that are under way, innermost last. */
  readonly #befores: Value[][] = [];
  #inSubscript = false;
  /** Whether `requireStartUpValue` is repeating an evaluation without registers, and without output. */
  #isAtStartUp = false;
  #enabledDepth = 0;
  /** The number of primes around the code that runs by `inNext`. */
  #primes = 0;
  readonly #evaluated = new Map<Span, Value>();
  readonly #surroundings: Surroundings;
  readonly #warned = new Set<Site>();

  constructor(program: Program, spans: readonly Span[], surroundings: Surroundings) {
    this.program = program;
    this.spans = spans;
    this.current = program.variables.map(() => false);
    this.next = program.variables.map(() => undefined);
    this.branches = new Branches(this.next);
    this.#surroundings = surroundings;
  }

  unassigned(variable: VariableId, site: Site): never {
    const { variables, unknowns } = this.program;
    const name = variables.at(variable)?.name ?? unknowns[variable - variables.length];
    if (this.#inSubscript)
      throw new Failure(site, (span) => evaluationDiagnostic("E537", { variable: `${name}'` }, span));
    if (this.phase === "state" || this.phase === "constant") {
      const shown = this.phase === "constant" ? name : `${name}'`;
      throw new Failure(site, (span) => evaluationDiagnostic("E533", { variable: shown }, span));
    }
    throw new Failure(site, (span) =>
      evaluationDiagnostic("E519", { variable: this.phase === "init" ? name : `${name}'` }, span),
    );
  }

  /** The next value of the subscript of an action that may have left variables without a value, which have to be told
   *  apart from others. */
  subscript<T>(evaluate: () => T): T {
    this.#inSubscript = true;
    try {
      return evaluate();
    } finally {
      this.#inSubscript = false;
    }
  }

  /** Evaluates in the next state, as far as it has been built. */
  inNext<T>(run: () => T): T {
    const here = this.current.slice();
    this.#primes++;
    try {
      return this.#inState(this.next.slice(0, here.length), run);
    } finally {
      this.#primes--;
      this.#enterState(here);
    }
  }

  /** Returns `closure` bound to the current state, and to the next values that are assigned by now. */
  anchor<T>(closure: (x: Value) => T): (x: Value) => T {
    const [current, next] = [this.current.slice(), this.next.slice()];
    return (x) => {
      if (current.every((v, i) => v === this.current[i]) && next.every((v, i) => v === undefined || v === this.next[i]))
        return closure(x);
      const [here, saved] = [this.current.slice(), this.next.slice()];
      for (const [i, value] of next.entries()) if (value !== undefined) this.next[i] = value;
      try {
        return this.#inState(current, () => closure(x));
      } finally {
        this.next.splice(0, Infinity, ...saved);
        this.#enterState(here);
      }
    };
  }

  /** Returns `compute` with a cache that lasts until a variable of the current or the next state changes, or one of
   *  `variables` if they are given. */
  perStates<T>(compute: () => T, variables: readonly VariableId[] | null = null): () => T {
    const agree = agreementOn(variables);
    let last: { readonly value: T; readonly current: Slots; readonly next: Slots } | null = null;
    return () => {
      if (last === null || !agree(last.next, this.next) || !agree(last.current, this.current))
        last = { value: compute(), current: this.current.slice(), next: this.next.slice() };
      return last.value;
    };
  }

  /** Like `perStates`, for a value that uses registers. TLA+ does not say when those are read, so this follows TLC: an
   *  argument, and a definition inside ENABLED, outlast a TLCSet until the search retracts an assignment. */
  perRegisters<T>(compute: () => T, role: CachedRole): RegisterCache<T> {
    const outlastsWrites = role === "argument" || (role === "definition" && this.#enabledDepth > 0);
    let cached = (): T | undefined => undefined;
    const fill = (): T => {
      const [current, next, writes, depth] = [this.current.slice(), this.next.slice(), this.writes, this.#enabledDepth];
      const isValid = (): boolean =>
        (outlastsWrites || writes === this.writes) &&
        depth === this.#enabledDepth &&
        isSame(current, this.current) &&
        next.every((v, i) => v === undefined || v === this.next[i]);
      const value = compute();
      cached = () => (isValid() ? value : undefined);
      return value;
    };
    return Object.assign(() => cached() ?? fill(), { peek: () => cached(), asConjunct: () => cached() ?? compute() });
  }

  /** TLC may keep the first value of a TLCEval without variables for the whole run, so a second value is rejected. */
  requireSameValue(value: Value, site: Site): Value {
    const span = this.spans[site]; // each inlined copy has its own site
    if (!equalValues(this.#evaluated.get(span) ?? value, value))
      failConstruct("E532", "TLCEval of a register that has changed", site);
    this.#evaluated.set(span, value);
    return value;
  }

  /** Computes a definition that TLC may have evaluated once, at start-up, when no register had a value; see
   *  `isPrecomputed`. It is rejected if that makes a difference. */
  requireStartUpValue(compute: () => Outcome, name: string, site: Site): Outcome {
    const now = compute();
    if (this.#isAtStartUp || this.registers.size === 0) return now;
    let first: Value;
    this.#isAtStartUp = true;
    try {
      first = evaluated(force(compute(), site));
    } catch (thrown) {
      if (thrown instanceof Failure) return now; // TLC then evaluates it at each use
      throw thrown;
    } finally {
      this.#isAtStartUp = false;
    }
    if (equalValues(first, evaluated(force(now, site)))) return now;
    failConstruct("E532", `${name}, a constant definition whose value changes with a register,`, site);
  }

  /** Wraps a compiled argument that is used under ENABLED. TLC could assign a variable through it and we cannot, so an
   *  unassigned variable is our limit, and no error of the spec. */
  unassignable<T>(compute: () => T): () => T {
    return () => {
      if (this.#enabledDepth === 0) return compute();
      try {
        return compute();
      } catch (thrown) {
        if (!(thrown instanceof Failure) || thrown.diagnose(this.spans[thrown.site]).code !== "E519") throw thrown;
        const construct = "an assignment under ENABLED through the parameter of a recursive operator";
        failConstruct("E532", construct, thrown.site);
      }
    };
  }

  /** In the state between two actions: anything at all, which is not a choice that can be tried. */
  open(variable: VariableId, site: Site): never {
    if (this.#befores.length === 0) this.unassigned(variable, site);
    const construct = `a second action of \\cdot that depends on ${this.program.variables[variable].name}, which the first one leaves unassigned,`;
    failConstruct("E532", construct, site);
  }

  /** A complete path through an action that leaves variables without a value. */
  failIncomplete(action: string, site: Site): never {
    const missing = this.program.variables.filter((v) => this.next[v.id] === undefined).map((v) => v.name);
    throw new Failure(site, (span) =>
      evaluationDiagnostic("E520", { variables: missing.join(", "), action, count: missing.length }, span),
    );
  }

  /** Lists what is in the values of the state that was found; fails where that cannot be. */
  requireListed(): void {
    if (!anyUnlisted) return;
    this.next.forEach((value, i) => {
      if (value !== undefined) this.next[i] = requireListed(value);
    });
  }

  /** Whether the search finds a state; the one under construction is set aside meanwhile. */
  enabled(search: () => true | undefined): boolean {
    const saved = this.next.slice();
    const { applied } = demand;
    for (let i = 0; i < saved.length; i++) this.next[i] = undefined;
    this.#enabledDepth++;
    try {
      if (search() === undefined) return false;
      demand.applied = applied;
      return true;
    } catch (thrown) {
      demand.applied = applied;
      if (thrown === found) return true;
      throw thrown;
    } finally {
      this.#enabledDepth--;
      for (let i = 0; i < saved.length; i++) this.next[i] = saved[i];
      if (this.next.length > saved.length) this.next.length = saved.length; // without the unknowns of this search
    }
  }

  /** The states that a search has put into its list; the next state under construction is set aside meanwhile. */
  statesBetween(
    search: (found: (readonly (Value | undefined)[])[]) => void,
    counted: boolean,
  ): readonly (readonly (Value | undefined)[])[] {
    const saved = this.next.slice();
    this.next.fill(undefined);
    const found: (readonly (Value | undefined)[])[] = [];
    try {
      search(found);
    } finally {
      for (let i = 0; i < saved.length; i++) this.next[i] = saved[i];
    }
    if (counted) this.between += found.length;
    return found;
  }

  /** Runs in the state between two actions of a composition. */
  through<T>(between: readonly (Value | undefined)[], run: () => T): T {
    const here = this.current.slice();
    this.#befores.push(here);
    try {
      return this.#inState(between, run);
    } finally {
      this.#befores.pop();
      this.#enterState(here);
    }
  }

  /** Goes on in the state before the innermost composition. */
  around(run: () => void): void {
    const before = this.#befores.pop();
    invariant(before !== undefined, "a composition is under way");
    const here = this.current.slice();
    try {
      this.#inState(before, run);
    } finally {
      this.#befores.push(before);
      this.#enterState(here);
    }
  }

  #inState<T>(state: readonly (Value | undefined)[], run: () => T): T {
    this.#enterState(state);
    return run();
  }

  #enterState(state: readonly (Value | undefined)[]): void {
    // Generated code that runs where something has no value looks at it first.
    for (let i = 0; i < state.length; i++) this.current[i] = state[i] as Value;
    this.epoch.now++;
  }

  /** Evaluates a call, and notes it in the failure that it may end with. */
  frame<T>(name: string, site: Site, call: () => T): T {
    try {
      return call();
    } catch (error) {
      if (error instanceof Failure || error instanceof Asymmetry) error.frames.push({ name, span: this.spans[site] });
      throw error;
    }
  }

  /** `construct` tells values apart that may be exchanged. */
  refuse(construct: string, site: Site): never {
    throw new Asymmetry(construct, this.spans[site]);
  }

  warnExcept(f: Value, path: readonly Value[], site: Site): void {
    if (!isFunction(f))
      throw new Failure(site, (span) => evaluationDiagnostic("E529", { operator: "EXCEPT", value: show(f) }, span));
    if (this.interchange?.findsHiddenErrors === true) this.refuse("the EXCEPT", site); // the warning may be spurious
    if (this.#warned.has(site)) return;
    this.#warned.add(site);
    this.#surroundings.warn(exceptWarning(f, path, this.spans[site]));
  }

  print(shown: Value, result: Value): boolean {
    if (!this.#isAtStartUp) this.#surroundings.print(`${printValue(shown)}  ${printValue(result)}`);
    return true;
  }

  printT(shown: Value, _site: Site): boolean {
    if (!this.#isAtStartUp) this.#surroundings.print(printValue(shown));
    return true;
  }

  failAssert(message: Value, site: Site): never {
    throw new Failure(site, (span) =>
      evaluationDiagnostic("E516", { message: typeof message === "string" ? message : show(message) }, span),
    );
  }

  tlcGet(key: Value, isPrimed: boolean, site: Site): Value {
    // Init and constants are compiled as if they were primed
    const primes = this.#primes + Number(isPrimed && this.phase !== "init" && this.phase !== "constant");
    // TLC does not compute the level of the successors that ENABLED tries
    if (isPrimed && key === "level" && this.#enabledDepth > 0)
      failConstruct("E532", "a primed level under ENABLED", site);
    if (primes > 0 && key === behaviourName) failConstruct("E532", "Trace under a prime", site);
    const value =
      typeof key === "string" && !key.startsWith("s:")
        ? (systemProperty(this.program, key) ?? this.#surroundings.statistic(key, this.registers))
        : this.registers.get(printValue(key))?.value;
    if (value === undefined && key === behaviourName)
      failConstruct("E532", "Trace, which is the behaviour so far,", site);
    if (value === undefined && (typeof key === "string" || this.#surroundings.mayLackRegister?.(key, false) === true))
      failUnavailable(key, site);
    if (value === undefined)
      throw new Failure(site, (span) => evaluationDiagnostic("E527", { argument: show(key) }, span));
    return key === "level" && typeof value === "number" ? value + primes : value;
  }

  tlcGetOrDefault(key: Value, otherwise: Value, site: Site): Value {
    if (isInteger(key) && key < 0) failKey("TLCGetOrDefault", key, site);
    if (key === "exit" || this.#isAtStartUp) return otherwise;
    const value = this.registers.get(printValue(key))?.value;
    if (value === undefined && this.#surroundings.mayLackRegister?.(key, true) === true) failUnavailable(key, site);
    return value ?? otherwise;
  }

  /** A function of `src/core/outside`, which are not of TLA+'s own: files, texts of other languages. */
  outside(name: Value, args: Value, site: Site): Value {
    invariant(
      typeof name === "string" && typeof args === "object" && args.kind === "tuple",
      "Outside is applied to a name and a sequence",
    );
    const answer = callOutside(name, args.elements, this.program.outside);
    if (answer instanceof Refusal)
      throw new Failure(site, (span) => evaluationDiagnostic("E536", { operator: name, reason: answer.reason }, span));
    return answer;
  }

  writeFile(name: Value, args: Value, _otherwise: Value, site: Site): boolean {
    invariant(
      typeof name === "string" && typeof args === "object" && args.kind === "tuple",
      "WriteFile is applied to a name and a sequence",
    );
    this.writes++;
    const file = fileWriteOf(name, args.elements);
    const isRepeated = this.#isAtStartUp || !this.#surroundings.writesFiles();
    const reason = file instanceof Refusal ? file.reason : this.program.outside.write?.(file, isRepeated);
    if (typeof reason !== "string") return true;
    throw new Failure(site, (span) => evaluationDiagnostic("E536", { operator: name, reason }, span));
  }

  tlcSet(key: Value, value: Value, site: Site): boolean {
    if (!isSettableKey(key)) failKey("TLCSet", key, site);
    const isExit = key === "exit" && value === true; // FALSE does not take that back
    if (!isExit && !isRegisterKey(key)) return true;
    if (this.#isAtStartUp) failConstruct("E532", "TLCSet", site); // TLC has no registers yet
    this.writes++;
    const listed = requireListed(value);
    // `\E n \in Node : TLCSet(1, n)` singles out a value without any CHOOSE
    if (this.interchange?.changes(listed) === true) this.refuse("TLCSet", site);
    this.registers.set(printValue(key), { key, value: listed });
    return true;
  }

  time(_site: Site): Value {
    return Math.floor(this.#surroundings.now()) & 0x7fffffff;
  }

  randomElement(from: Outcome, site: Site): Value {
    return randomElement(this.#draw, from, site);
  }

  randomSubset(count: Outcome, from: Outcome, site: Site): Value {
    return randomSubset(this.#draw, count, from, site);
  }

  randomSetOfSubsets(count: Outcome, average: Outcome, from: Outcome, site: Site): Value {
    return randomSetOfSubsets(this.#draw, count, average, from, site);
  }

  /** NOTE(random): what is drawn follows from the seed and the state that is looked at, so that a state has the same
   *  successors whenever they are computed, in every thread and when a counterexample is rebuilt. */
  readonly #draw = (): number => {
    this.#surroundings.onDraw?.();
    this.random ??= randomFrom(this.#origin());
    return this.random();
  };

  /** Draws for a constant, which is the same in every thread and whatever state is looked at; comes back with the
   *  generator to go on with. */
  drawConstant(place: number): Machine["random"] {
    const { random } = this;
    this.random = randomFrom(Math.imul(this.#surroundings.seed, 0x9e3779b1) ^ place);
    return random;
  }

  #origin(): number {
    const start = Math.imul(this.#surroundings.seed, 0x9e3779b1) ^ this.#surroundings.salt();
    if (this.phase === "init" || this.phase === "constant") return start;
    // Checkpoints and recorded results depend on the draws, and a collision only makes two states draw alike.
    return this.current.reduce<number>((hash, value) => Math.imul(hash, 31) ^ stableHash(value), start);
  }
}

function failKey(operator: string, key: Value, site: Site): never {
  const wanted = 'a natural number or "s:NAME" as its first argument';
  throw new Failure(site, (span) => evaluationDiagnostic("E521", { operator, wanted, argument: show(key) }, span));
}

/** Returns a comparison of two states on these variables, or on all. */
const agreementOn = (variables: readonly VariableId[] | null): typeof isSame =>
  variables === null ? isSame : (a, b) => variables.every((v) => a[v] === b[v]);

function failUnavailable(key: Value, site: Site): never {
  throw new Failure(site, (span) => evaluationDiagnostic("E541", { name: printValue(key) }, span));
}
