// Restricts Next to the steps that take one action. All other alternatives become FALSE, and the guards, quantifiers
// and conjuncts around the action stay. Definitions on the way are inlined as LETs, so the program does not change.
import { call, junction, literal, local } from "../../core/ir/build.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, Definition, Expr, LocalDefinition, LocalId, Problem, Program } from "../../core/ir/ir.ts";
import { isPrimed } from "../../core/ir/mentions-prime.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { localLimit, shiftLocals } from "../../core/ir/shift-locals.ts";
import { stepParts } from "./named-actions.ts";

export interface TakenAction {
  /** A closed step formula. It is true where Next takes the action, even if another one has the same successor. */
  readonly expr: Expr;
  /** A recursive operator or a function applies the action too. `expr` misses those steps, so it cannot show that the
   *  action is unreachable. */
  readonly isPartial: boolean;
}

/**
 * Returns the steps on which Next takes the action `name`, at any depth; null if it has no such action, or none with so
 * many arguments. `Vote` also stands for `I!Vote`, unless an action has exactly that name. `args` are closed
 * expressions, as a trace shows them: one for each value parameter, and then for the action's leading \E variables.
 */
export function takenAction(
  problem: Pick<Problem, "program" | "next">,
  name: string,
  args: readonly Expr[] = [],
): TakenAction | null {
  const isNamed = (definition: Definition): boolean => definition.name === name;
  const isInstantiated = (definition: Definition): boolean => definition.name.endsWith(`!${name}`);
  return takenDefinition(problem, takenDefinition(problem, isNamed) === null ? isInstantiated : isNamed, args);
}

/** Like `takenAction`, for the definitions that `isWanted` selects. */
export function takenDefinition(
  { program, next }: Pick<Problem, "program" | "next">,
  isWanted: (definition: Definition) => boolean,
  args: readonly Expr[] = [],
): TakenAction | null {
  if (next === null) return null;
  const restriction = new Restriction(program, next, isWanted, args);
  const expr = restriction.of(next, new Map());
  const { isPartial } = restriction;
  return expr === null && !isPartial ? null : { expr: expr ?? never, isPartial };
}

const never = literal(false);

/** The LET definitions and the inlined parameters around an expression. */
type Scope = ReadonlyMap<LocalId, Closure>;
interface Closure {
  readonly definition: LocalDefinition;
  readonly scope: Scope;
}
type Operator = Pick<Definition, "parameters" | "body">;
type Apply = Extract<Expr, { kind: "apply" }>;

class Restriction {
  isPartial = false;
  readonly #program: Program;
  readonly #next: Expr;
  readonly #args: readonly Expr[];
  readonly #isCall: (e: Argument) => boolean;
  readonly #reachesCall: (program: Program, e: Argument) => boolean;
  /** The definitions that are being inlined. */
  readonly #open: Definition[] = [];

  constructor(program: Program, next: Expr, isWanted: (definition: Definition) => boolean, args: readonly Expr[]) {
    this.#program = program;
    this.#next = next;
    this.#args = args;
    this.#isCall = (e) => e.kind === "apply" && isWanted(program.definitions[e.definition]);
    this.#reachesCall = reaches(this.#isCall);
  }

  /** Returns the formula "`e` holds by way of the action"; null if it never does. */
  of(e: Expr, scope: Scope): Expr | null {
    if (!withLocals(e, scope).some((part) => this.#reachesCall(this.#program, part))) return null;
    const inside = (part: Expr, rebuild: (restricted: Expr) => Expr): Expr | null => {
      const restricted = this.of(part, scope);
      return restricted && rebuild(restricted);
    };
    switch (e.kind) {
      case "or":
        return anyOf(e.items.map((item) => this.of(item, scope)));
      case "and":
        return anyOf(e.items.map((item, i) => inside(item, (part) => ({ ...e, items: e.items.with(i, part) }))));
      case "exists":
        return inside(e.body, (body) => ({ ...e, body }));
      case "forall":
        return inside(e.body, (body) => junction("and", [e, { ...e, kind: "exists", body }]));
      case "if":
      case "case":
        return this.#conditional(e, scope);
      case "box-action":
        return this.of(e.action, scope);
      case "angle-action":
        return inside(e.action, (action) => ({ ...e, action }));
      case "let": {
        const inner = new Map(scope);
        for (const definition of e.definitions) inner.set(definition.id, { definition, scope: inner });
        const body = this.of(e.body, inner);
        return body && { ...e, body };
      }
      case "apply":
        return this.#application(e, scope);
      case "local":
      case "apply-local": {
        const closure = scope.get(e.id);
        if (closure === undefined || closure.definition.recursive) return this.#opaque(e, scope);
        return this.#inline(closure.definition, closure.scope, e.kind === "local" ? [] : e.arguments, scope);
      }
      case "builtin": {
        const [left, right] = e.arguments.filter((argument) => argument.kind !== "lambda");
        if (e.operator === "=>") return inside(right, (part) => junction("and", [left, part]));
        if (e.operator !== "\\cdot") return null; // an operand of `~` or `=` is tested, not taken
        return anyOf(
          [left, right].map((half, i) => inside(half, (x) => ({ ...e, arguments: e.arguments.with(i, x) }))),
        );
      }
      default:
        return this.#opaque(e, scope);
    }
  }

  #conditional(e: Extract<Expr, { kind: "if" | "case" }>, scope: Scope): Expr | null {
    const branches = e.kind === "if" ? [e.then, e.else] : [...e.arms.map(({ value }) => value), e.other ?? never];
    const parts = branches.map((branch) => this.of(branch, scope) ?? never);
    if (parts.every((part) => part === never)) return null;
    if (e.kind === "if") return { ...e, then: parts[0], else: parts[1] };
    return { ...e, arms: e.arms.map((arm, i) => ({ ...arm, value: parts[i] })), other: parts[e.arms.length] };
  }

  #application(e: Apply, scope: Scope): Expr | null {
    const definition = this.#program.definitions[e.definition];
    const isTaken = this.#isCall(e) && this.#isAction(e, scope);
    if (isTaken && this.#args.length === 0) return e;
    const own = isTaken ? this.#withArguments(e, scope) : null;
    if (definition.recursive) return anyOf([own, this.#opaque(e, scope)]);
    const operator = this.#withoutCapture(definition);
    this.#open.push(definition);
    const inner = this.#inline(operator, new Map(), e.arguments, scope);
    this.#open.pop();
    return anyOf([own, inner]);
  }

  /** Renames the locals of an operator that is inlined within itself, as in `Guarded(Guarded(A))`. */
  #withoutCapture(definition: Definition): Operator {
    if (!this.#open.includes(definition)) return definition;
    const { parameters, body } = definition;
    const offset = this.#open.length * localLimit(this.#program, [this.#next, ...this.#args]);
    return shiftLocals({ parameters, body }, offset);
  }

  /** Restricts the body of an operator that was defined in `home`, and is applied in `scope`. */
  #inline(operator: Operator, home: Scope, args: readonly Argument[], scope: Scope): Expr | null {
    const definitions = parameterDefinitions(operator, args);
    const inner = new Map(home);
    for (const definition of definitions) inner.set(definition.id, { definition, scope });
    return under(definitions, this.of(operator.body, inner));
  }

  /** Compares the arguments after the action, whose guards may be what gives them a value. */
  #withArguments(e: Apply, scope: Scope): Expr | null {
    const all = e.arguments.filter((x): x is Expr => x.kind !== "lambda");
    const unprimed = all.filter((x) => !this.#isAction(x, scope));
    // a primed argument is usually an action, which a trace omits, but may be a value such as x'
    return this.#withValues(e, unprimed) ?? this.#withValues(e, all);
  }

  #withValues(e: Apply, values: readonly Expr[]): Expr | null {
    if (values.length > this.#args.length) return null;
    const choices = this.#args.slice(values.length);
    const operator = this.#withoutCapture(this.#program.definitions[e.definition]);
    const definitions = parameterDefinitions(operator, e.arguments);
    const action = choices.length === 0 ? e : under(definitions, withChoices(operator.body, choices));
    return action && junction("and", [action, ...values.map((value, i) => call("=", value, this.#args[i]))]);
  }

  #isAction(e: Argument, scope: Scope): boolean {
    return withLocals(e, scope).some((part) => stepParts(this.#program, part).some(isPrimed));
  }

  /** Gives up on an expression that cannot be restricted, and records whether it applies the action. */
  #opaque(e: Expr, scope: Scope): null {
    const parts = withLocals(e, scope).flatMap((part) => stepParts(this.#program, part));
    this.isPartial ||= parts.some((part) => this.#isCall(part) && this.#isAction(part, scope));
    return null;
  }
}

/** Returns `e` and the expressions that its free locals stand for. */
function withLocals(e: Argument, scope: Scope, seen = new Set<Closure>()): readonly Argument[] {
  const bodies = [...freeLocals(e).keys()].flatMap((id) => {
    const closure = scope.get(id);
    if (closure === undefined || seen.has(closure)) return [];
    return withLocals(closure.definition.body, closure.scope, seen.add(closure));
  });
  return [e, ...bodies];
}

/** Fixes the leading \E variables of an action; null if it has too few. */
function withChoices(e: Expr, choices: readonly Expr[]): Expr | null {
  if (choices.length === 0) return e;
  if (e.kind === "or") return anyOf(e.items.map((item) => withChoices(item, choices)));
  if (e.kind === "let") return under(e.definitions, withChoices(e.body, choices));
  if (e.kind !== "exists") return null;
  const tests = e.bindings.slice(0, choices.length).map(({ variable }, i) => call("=", local(variable), choices[i]));
  const body = withChoices(e.body, choices.slice(tests.length));
  return body && { ...e, body: junction("and", [...tests, body]) };
}

function parameterDefinitions({ parameters }: Operator, args: readonly Argument[]): readonly LocalDefinition[] {
  return args.map((argument, i) => ({
    id: parameters[i].id,
    name: parameters[i].name,
    parameters: argument.kind === "lambda" ? argument.parameters : [],
    body: argument.kind === "lambda" ? argument.body : argument,
    recursive: false,
    span: argument.span,
  }));
}

function under(definitions: readonly LocalDefinition[], body: Expr | null): Expr | null {
  return body === null || definitions.length === 0 ? body : { kind: "let", definitions, body, span: body.span };
}

function anyOf(alternatives: readonly (Expr | null)[]): Expr | null {
  const possible = alternatives.filter((alternative) => alternative !== null);
  return possible.length === 0 ? null : junction("or", possible);
}
