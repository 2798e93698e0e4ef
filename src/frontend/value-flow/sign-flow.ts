// A flow-insensitive analysis of signs. An expression is *signed* if its value may hold a negative number at any depth,
// and *folded* if it may be an integer constant once all operators are inlined. Both sets are least fixed points.
import { boundLocals } from "../../core/ir/bound-locals.ts";
import { type BuiltinName, isPredicate } from "../../core/ir/builtins.ts";
import { children } from "../../core/ir/children.ts";
import type { Argument, LocalId, Program, VariableId } from "../../core/ir/ir.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import type { Value } from "../../core/value/value.ts";

/** The built-in operators that can make a negative number from none, and those that never give one. */
const sources: readonly BuiltinName[] = ["-", "-.", "Int", "Real", "Any", "TLCGet", "TLCGetOrDefault", "OutsideValue"];
const counts: readonly BuiltinName[] = ["%", "Len", "Cardinality", "BagCardinality", "CopiesIn"];
const arithmetic: readonly BuiltinName[] = ["+", "-", "-.", "*", "^", "%", "\\div"];
const assigning: readonly BuiltinName[] = ["=", "\\in", "\\subseteq"];

/** Whether an expression makes a marked value; undefined if that depends on its parts. */
export type Origin = (e: Argument) => boolean | undefined;

export class SignFlow {
  readonly #program: Program;
  /** The expressions that a parameter or a LET definition may stand for. */
  readonly #meanings = new Map<LocalId, Argument[]>();
  readonly #signed = new Set<Argument>();
  readonly #folded = new Set<Argument>();
  /** The other locals, and the variables, that may hold a negative number. */
  readonly #signedLocals = new Set<LocalId>();
  readonly #signedVariables = new Set<VariableId>();
  readonly #origin: Origin | undefined;

  /** `expressions` are all those that a run may evaluate, each before its parts. With an `origin`, "signed" means that
   *  a value may hold one of the values that it marks. */
  constructor(program: Program, expressions: readonly Argument[], origin?: Origin) {
    this.#program = program;
    this.#origin = origin;
    const operators = new Map<LocalId, readonly { readonly id: LocalId }[]>();
    for (const e of expressions)
      for (const { id, parameters, body } of e.kind === "let" ? e.definitions : []) {
        this.#addMeaning(id, body);
        operators.set(id, parameters);
      }
    for (const e of expressions) {
      if (e.kind !== "apply" && e.kind !== "apply-local") continue;
      const parameters = e.kind === "apply" ? program.definitions[e.definition].parameters : operators.get(e.id);
      for (const [i, { id }] of (parameters ?? []).entries()) this.#addMeaning(id, e.arguments[i]);
    }
    const innermostFirst = expressions.toReversed();
    for (let size = -1; size < this.#size;) {
      size = this.#size;
      for (const e of innermostFirst) {
        if (this.#hasSign(e)) this.#signed.add(e);
        if (this.#folds(e)) this.#folded.add(e);
        this.#passSigns(e);
      }
    }
  }

  isSigned(e: Argument): boolean {
    return this.#signed.has(e);
  }

  isFolded(e: Argument): boolean {
    return this.#folded.has(e);
  }

  get #size(): number {
    return this.#signed.size + this.#folded.size + this.#signedLocals.size + this.#signedVariables.size;
  }

  #addMeaning(id: LocalId, e: Argument): void {
    this.#meanings.set(id, [...(this.#meanings.get(id) ?? []), e]);
  }

  /** Returns the expressions that `e` may stand for, if it is a name or only wraps another expression. */
  standsFor(e: Argument): readonly Argument[] | null {
    if (e.kind === "apply") return [this.#program.definitions[e.definition].body];
    if (e.kind === "local" || e.kind === "apply-local") return this.#meanings.get(e.id) ?? [];
    return e.kind === "let" || e.kind === "lambda" || e.kind === "prime" ? [e.body] : null;
  }

  #hasSign(e: Argument): boolean {
    if ((e.kind === "local" || e.kind === "apply-local") && this.#signedLocals.has(e.id)) return true;
    const hasSigned = (parts: readonly Argument[]): boolean => parts.some((part) => this.#signed.has(part));
    const own = this.#origin?.(e);
    if (own !== undefined) return own;
    switch (e.kind) {
      case "literal":
        return holdsNegative(e.value);
      case "variable":
        return this.#signedVariables.has(e.variable);
      case "select":
        return hasSigned([e.function]);
      case "builtin": {
        if (isPredicate(e.operator) || counts.includes(e.operator)) return false;
        const value = constantInteger(this.#program, e);
        return value === null ? sources.includes(e.operator) || hasSigned(e.arguments) : value < 0;
      }
      case "and":
      case "or":
      case "forall":
      case "exists":
        return false;
      default:
        return hasSigned(this.standsFor(e) ?? children(e));
    }
  }

  #folds(e: Argument): boolean {
    if (e.kind === "literal") return typeof e.value === "number" || typeof e.value === "bigint";
    if (e.kind === "builtin") return arithmetic.includes(e.operator) && e.arguments.every((x) => this.#folded.has(x));
    return (e.kind === "if" ? [e.then, e.else] : (this.standsFor(e) ?? [])).some((x) => this.#folded.has(x));
  }

  /** Marks the variables and locals to which `e` may give a signed value. */
  #passSigns(e: Argument): void {
    const mark = (binder: Argument): void => {
      for (const id of boundLocals(binder)) this.#signedLocals.add(id);
    };
    if (e.kind === "let" || e.kind === "lambda" || e.kind === "apply") return;
    if (!children(e).some((part) => this.#signed.has(part))) return;
    if (e.kind === "builtin" && assigning.includes(e.operator)) {
      for (const target of this.endsOf(e.arguments[0]))
        if (target.kind === "variable") this.#signedVariables.add(target.variable);
    } else if (e.kind === "builtin") e.arguments.filter(({ kind }) => kind === "lambda").forEach(mark);
    else if (e.kind === "apply-local") this.#lambdasOf(e.id).forEach(mark);
    else mark(e);
  }

  /** Returns the lambdas that an operator parameter may stand for. */
  #lambdasOf(id: LocalId): readonly Argument[] {
    return (this.#meanings.get(id) ?? []).filter(({ kind }) => kind === "lambda");
  }

  /** Returns `e`, and all that it may stand for, directly or not. */
  endsOf(e: Argument): ReadonlySet<Argument> {
    const all = new Set([e]);
    for (const one of all) for (const next of this.standsFor(one) ?? []) all.add(next);
    return all;
  }
}

function holdsNegative(value: Value): boolean {
  if (typeof value !== "object") return (typeof value === "number" || typeof value === "bigint") && value < 0;
  if (value.kind === "model") return false;
  if (value.kind === "set" || value.kind === "tuple") return value.elements.some(holdsNegative);
  return [...(value.kind === "record" ? [] : value.keys), ...value.values].some(holdsNegative);
}

/** Returns the value of a sum, difference or product of integer constants, such as `N - 1`; null for anything else. */
function constantInteger(program: Program, e: Argument): bigint | null {
  if (e.kind === "lambda") return null;
  const known = throughNames(program, e);
  if (known.kind === "literal")
    return typeof known.value === "number" || typeof known.value === "bigint" ? BigInt(known.value) : null;
  if (known.kind !== "builtin" || !["+", "-", "*"].includes(known.operator)) return null;
  const [a, b] = known.arguments.map((operand) => constantInteger(program, operand));
  if (a === null || b === null) return null;
  return known.operator === "+" ? a + b : known.operator === "-" ? a - b : a * b;
}
