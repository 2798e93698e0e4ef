// Compiles the step of a Quint spec to closures that contain all its mutants. A run switches on at most one.
import { remember } from "../../../src/base/remember.ts";
import type { Application, Declaration, QuintExpr } from "../../../src/frontend/quint/quint-ir.ts";
import { faults, operators } from "./operators.ts";
import { apply, equal, fail, type Fields, fieldsOf, kindOf, set, undefinedValue, type Value } from "./values.ts";

/** Picks an element for the `nondet` of this name, or an arm of an `any`; undefined disables the step. */
export type Choose = (options: Value, name?: string) => Value | undefined;

/** One evaluation of the step. */
export interface Run {
  readonly from: Fields;
  readonly choose: Choose;
  readonly mutant: number | null;
  readonly assigned: Record<string, Value>;
  readonly actions: string[];
  /** The mutants in the evaluated expressions. No other can change the result. */
  readonly reached: Set<number>;
}

/** The lazy values of the local names, in the order of the `LocalNames`. */
type Locals = readonly (() => Value)[];
type LocalNames = readonly string[];
type Code = (run: Run, locals: Locals) => Value;

export class Interpreter {
  readonly variables: readonly string[];
  /** The number of mutants. */
  mutants = 0;
  readonly #declarations: readonly Declaration[];
  readonly #mutatesOperands: boolean;
  readonly #step: Code;
  readonly #global = remember((name: string): Code => this.#compileGlobal(name));

  /** Takes the output of `quint compile`. `mutatesOperands` adds wrong names and wrong constants. */
  constructor(declarations: readonly Declaration[], mutatesOperands: boolean) {
    this.variables = declarations.filter(({ kind }) => kind === "var").map(({ name }) => name);
    this.#declarations = declarations;
    this.#mutatesOperands = mutatesOperands;
    this.#step = this.#global("q::step");
  }

  /** Returns the run if it leads to the state `to`; null if it is disabled, fails, or leads elsewhere. */
  run(from: Fields, to: Fields, choose: Choose, mutant: number | null): Run | null {
    const run: Run = { from, choose, mutant, assigned: {}, actions: [], reached: new Set() };
    const isRight = (name: string): boolean => equal(run.assigned[name] ?? from[name], to[name]);
    try {
      return this.#step(run, []) && this.variables.every(isRight) ? run : null;
    } catch (error) {
      if (error === undefinedValue) return null;
      throw error;
    }
  }

  /** Adds a mutant for each wrong version of some code. */
  #mutated(right: Code, ...wrong: readonly Code[]): Code {
    if (wrong.length === 0) return right;
    const ids = wrong.map(() => this.mutants++);
    return (run, locals) => {
      if (run.mutant === null) for (const id of ids) run.reached.add(id);
      const index = ids.indexOf(run.mutant ?? -1);
      return (index < 0 ? right : wrong[index])(run, locals);
    };
  }

  #compileGlobal(name: string): Code {
    if (this.variables.includes(name)) return ({ from }) => from[name];
    if (name === "Bool") return () => set([false, true]);
    const definition = this.#declarations.findLast((one) => one.name === name);
    if (definition?.kind !== "def") throw new Error(`the scorer does not know '${name}'`);
    const body = this.#compile(definition.expr, []);
    return (run) => {
      if (definition.qualifier === "action") run.actions.push(name);
      return body(run, []);
    };
  }

  #name(name: string, scope: LocalNames): Code {
    const index = scope.lastIndexOf(name);
    return index < 0 ? this.#global(name) : (_, locals) => locals[index]();
  }

  /** The mutant reads the first other local name, or state variable, whose value is of the same kind. */
  #operand(name: string, scope: LocalNames): Code {
    const own = this.#name(name, scope);
    const peers = [scope, this.variables].find((names) => names.includes(name));
    if (!this.#mutatesOperands || peers === undefined) return own;
    const others = peers.filter((peer) => peer !== name).map((peer) => this.#name(peer, scope));
    return this.#mutated(own, (run, locals) => {
      const kind = kindOf(own(run, locals));
      const other = kind === "function" ? own : others.find((code) => kindOf(code(run, locals)) === kind);
      return (other ?? own)(run, locals);
    });
  }

  #compile(e: QuintExpr, scope: LocalNames): Code {
    switch (e.kind) {
      case "bool":
      case "str":
        return () => e.value;
      case "int": {
        const right = (): number => Number(e.value);
        return this.#mutatesOperands ? this.#mutated(right, () => right() + 1) : right;
      }
      case "name":
        return this.#operand(e.name, scope);
      case "lambda": {
        const body = this.#compile(e.expr, [...scope, ...e.params.map(({ name }) => name)]);
        return (run, locals) =>
          (...args) =>
            body(run, locals.concat(e.params.map((_, i) => () => args[i])));
      }
      case "let":
        return this.#let(e, scope);
      case "app":
        return this.#application(e, scope);
    }
  }

  #let(e: Extract<QuintExpr, { kind: "let" }>, scope: LocalNames): Code {
    const { name, qualifier, expr } = e.opdef;
    const body = this.#compile(e.expr, [...scope, name]);
    if (qualifier === "nondet" && expr.kind === "app") {
      const options = this.#compile(expr.args[0], scope);
      return (run, locals) => {
        const pick = run.choose(options(run, locals), name);
        return pick !== undefined && body(run, [...locals, () => pick]);
      };
    }
    const definition = this.#compile(expr, scope);
    return (run, locals) => {
      let value: Value | undefined;
      return body(run, [...locals, () => (value ??= definition(run, locals))]);
    };
  }

  #application({ opcode, args: operands }: Application, scope: LocalNames): Code {
    if (opcode === "assign") return this.#assignment(operands, scope);
    const args = operands.map((operand) => this.#compile(operand, scope));
    const calling =
      (operator: Code): Code =>
      (run, locals) =>
        apply(operator(run, locals), ...args.map((arg) => arg(run, locals)));
    switch (opcode) {
      case "and":
      case "actionAll":
        return (run, locals) => args.every((arg) => arg(run, locals));
      case "or":
        return (run, locals) => args.some((arg) => arg(run, locals));
      case "implies":
        return (run, locals) => !args[0](run, locals) || args[1](run, locals);
      case "ite":
        return this.#mutated((run, locals) => args[args[0](run, locals) ? 1 : 2](run, locals), args[1], args[2]);
      case "actionAny": {
        const arms = set([...args.keys()]);
        return (run, locals) => args[Number(run.choose(arms) ?? fail())](run, locals);
      }
      case "matchVariant": // the variant is followed by pairs of a tag and an operator
        return (run, locals) => {
          const { tag, value } = fieldsOf(args[0](run, locals));
          const index = args.findIndex((arg, i) => i % 2 === 1 && [tag, "_"].includes(arg(run, locals)));
          return index < 0 ? fail() : apply(args[index + 1](run, locals), value);
        };
      default: {
        if (scope.includes(opcode) || !Object.hasOwn(operators, opcode)) return calling(this.#name(opcode, scope));
        const [right, ...wrong] = [operators[opcode], ...(faults[opcode] ?? [])].map((one) => calling(() => one));
        return this.#mutated(right, ...wrong);
      }
    }
  }

  /** The mutant drops the update. */
  #assignment([target, source]: readonly QuintExpr[], scope: LocalNames): Code {
    if (target.kind !== "name") throw new Error("only a variable can be assigned");
    const isUnchanged = source.kind === "name" && source.name === target.name;
    const right = this.#compile(source, scope);
    const value = isUnchanged ? right : this.#mutated(right, this.#global(target.name));
    return (run, locals) => {
      run.assigned[target.name] = value(run, locals);
      return true;
    };
  }
}
