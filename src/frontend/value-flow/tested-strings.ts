import type { Span } from "../../base/span.ts";
import type { Expr } from "../../core/ir/ir.ts";
import type { Comparison } from "./collect-sites.ts";
import { elementsOf, type Flow, indexAtom, stringAtom, valuesOf } from "./flow.ts";
import type { Interpreter } from "./interpreter.ts";
import { type Closure, lookup, type FlowScope, unfold } from "./scope.ts";

/** A quoted string in one operand of a comparison. */
export interface TestedString {
  readonly text: string;
  readonly span: Span;
  readonly comparison: Comparison;
  /** The other operand. */
  readonly subject: Closure;
  /** The possible values of the subject at the position of the string. */
  readonly flow: Flow;
  /** Describes that position, given the subject's text: `m` becomes `field type of m`. */
  readonly position: (subject: string) => string;
  /** The elements of the set that lists the string, or that lists its record or tuple among others. */
  readonly siblings: readonly Expr[];
}

/** The part of the subject that corresponds to the part of the operand being searched. */
type Opposite = Pick<TestedString, "position" | "siblings"> & { readonly flow: () => Flow };

/**
 * Lists the string literals that a comparison tests: its operands, and parts of their records, tuples and sets. It
 * follows parameters and the names of sets. A string with a name of its own, as in `Idle == "idle"`, is spelled only
 * once and cannot be a typo, so it is left out.
 */
export function testedStrings(interpreter: Interpreter, comparison: Comparison): readonly TestedString[] {
  const { expr, left, right } = comparison;
  const found: TestedString[] = [];
  const search = (side: Closure, subject: Closure, isSet: boolean, isSubjectSet: boolean): void => {
    const whole = (): Flow => interpreter.flowOf(subject.expr, subject.scope);
    const opposite: Opposite = isSubjectSet
      ? { flow: () => elementsOf(whole()), position: (text) => `an element of ${text}`, siblings: [] }
      : { flow: whole, position: (text) => text, siblings: [] };
    const finder = new Finder(interpreter, (text, span, { flow, ...rest }) =>
      found.push({ text, span, comparison, subject, flow: flow(), ...rest }),
    );
    if (isSet) finder.inSet(side.expr, side.scope, opposite);
    else finder.inValue(side.expr, side.scope, opposite);
  };
  const isLeftSet = expr.operator === "\\subseteq";
  const isRightSet = expr.operator !== "=" && expr.operator !== "#";
  search(left, right, isLeftSet, isRightSet);
  search(right, left, isRightSet, isLeftSet);
  return found;
}

/** Descends into one operand and the flow of the other in step, and emits each string literal that it reaches. */
class Finder {
  readonly #interpreter: Interpreter;
  readonly #emit: (text: string, span: Span, opposite: Opposite) => void;

  constructor(interpreter: Interpreter, emit: (text: string, span: Span, opposite: Opposite) => void) {
    this.#interpreter = interpreter;
    this.#emit = emit;
  }

  /** Searches an expression that is compared with `opposite`. */
  inValue(e: Expr, scope: FlowScope | null, opposite: Opposite): void {
    this.#interpreter.step(0);
    if (e.kind === "literal" && typeof e.value === "string") this.#emit(e.value, e.span, opposite);
    else if (e.kind === "record") for (const f of e.fields) this.inValue(f.value, scope, field(opposite, f.name));
    else if (e.kind === "tuple")
      for (const [i, item] of e.elements.entries()) this.inValue(item, scope, field(opposite, i + 1));
    else if (e.kind === "set") this.inSet(e, scope, element(opposite));
    else if (e.kind === "local") {
      const meaning = lookup(e.id, scope);
      if (meaning?.kind === "argument") this.inValue(meaning.expr, meaning.scope, opposite);
    }
  }

  /** Searches a set whose elements are compared with `opposite`. */
  inSet(e: Expr, scope: FlowScope | null, opposite: Opposite): void {
    this.#interpreter.step(0);
    if (e.kind === "set")
      for (const item of e.elements) this.inValue(item, scope, { ...opposite, siblings: e.elements });
    const body = unfold(this.#interpreter.program, e, scope);
    if (body !== null) this.inSet(body.expr, body.scope, opposite);
  }
}

function field({ flow, position, siblings }: Opposite, name: string | number): Opposite {
  return {
    flow: () => valuesOf(flow(), typeof name === "string" ? stringAtom(name) : indexAtom(name)),
    position: (text) => `${typeof name === "string" ? "field" : "component"} ${name} of ${position(text)}`,
    siblings: siblings.length > 1 ? siblings : [],
  };
}

function element({ flow, position }: Opposite): Opposite {
  return { flow: () => elementsOf(flow()), position: (text) => `an element of ${position(text)}`, siblings: [] };
}
