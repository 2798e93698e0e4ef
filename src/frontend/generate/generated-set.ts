import { invariant } from "../../base/invariant.ts";
import type { Span } from "../../base/span.ts";
import { bind, call, chain, conditional, literal, local } from "../../core/ir/build.ts";
import type { BoundVariable, Expr, Program } from "../../core/ir/ir.ts";
import { modelType } from "../../core/value/construct.ts";
import { makeSet, makeTuple, printValue, type Value } from "../../core/value/index.ts";
import { typeSuffix } from "../../core/value/type-suffix.ts";
import { printExpression } from "../print/index.ts";
import { isBoolean, isTuple } from "../types/state-type.ts";
import { finiteSet } from "../types/type-set.ts";
import { recordVariants } from "./record-variants.ts";
import { partsOfShape, unit, type Unknown } from "./shape.ts";

/** Deeper types are rejected, such as that of a value that would contain itself. */
const maxDepth = 10;

/** Returns why no values of this type can be generated, as a phrase about the generator; null if they can.
 *  `placeOf` says where a span is, as in "M.tla:3". */
export function whyNotGenerated({ shape }: Unknown, placeOf?: (span: Span) => string, depth = 0): string | null {
  if (depth > maxDepth) return "its type would be recursive";
  if (shape === null) return depth === 0 ? "its type cannot be inferred" : "its element type cannot be inferred";
  if (shape.kind === "several") {
    const uses = shape.uses.map(({ kind, span }) => (span === null || !placeOf ? kind : `${kind} at ${placeOf(span)}`));
    return `its uses have conflicting types${uses.length === 0 ? "" : `: ${uses.join(", and ")}`}`;
  }
  if (shape.kind === "tagged" && shape.cases.size === 0) return "the tags of its variants cannot be inferred";
  let reason: string | null = null;
  for (const part of partsOfShape(shape)) reason ??= whyNotGenerated(part, placeOf, depth + 1);
  return reason;
}

/** Whether `generatedSet` has every value of the type. It has not if the uses show only some fields, components or
 *  tags, or a tuple so short that it is likely a sequence, or typed model values, of which no new ones can be made. */
export function isExact({ shape }: Unknown): boolean {
  if (shape === null) return false;
  if (shape.kind === "finite") return !shape.values.elements.some(isTypedModelValue);
  if ("isOpen" in shape && shape.isOpen === true) return false;
  return !(shape.kind === "record" && isTuple(shape) && shape.keys.length <= 1) && partsOfShape(shape).every(isExact);
}

const isTypedModelValue = (value: Value): boolean =>
  typeof value === "object" && value.kind === "model" && modelType(value) !== null;

export interface Extent {
  /** The scalars that are limited to those which the spec uses with their type. "atoms" are strings and keys. */
  readonly narrows?: "atoms" | "all";
  /** With "all": the values of every integer, in place of those that the spec uses with it. */
  readonly integers?: ReadonlySet<number>;
  /** The only domain of a function, then that of the functions in its range, and so on. */
  readonly domains?: readonly Expr[];
  /** Bounds the size of each set, sequence and function. */
  readonly size: Expr | null;
  /** Further model values for each type of strings. */
  readonly modelValues: readonly Value[];
  readonly fresh: () => BoundVariable;
  readonly span: Span;
}

/** Returns the set of a type's values, from which `Gen` chooses. Precondition: `whyNotGenerated` is null. */
export function generatedSet({ shape }: Unknown, extent: Extent): Expr {
  invariant(shape !== null && shape.kind !== "several", "the type is known");
  const { narrows, span } = extent;
  const [domain, ...inner] = shape.kind === "function" ? (extent.domains ?? []) : [];
  const set = (part: Unknown): Expr => generatedSet(part, { ...extent, domains: inner });
  const records = (fields: readonly (readonly [Value, Expr])[]): Expr => {
    return { kind: "record-set", fields: fields.map(([name, value]) => ({ name: String(name), value })), span };
  };
  switch (shape.kind) {
    case "integers": {
      const values = extent.integers ?? shape.seen;
      return narrows === "all" && values?.size ? literal(makeSet(values)) : { ...call("Int"), span };
    }
    case "finite":
      return isBoolean(shape.values) ? finiteSet(shape.values) : atoms(shape.values.elements, extent);
    case "set":
      return bounded("Cardinality", call("SUBSET", set(shape.element)), extent);
    case "sequence":
      return bounded("Len", call("Seq", set(shape.element)), extent);
    case "tagged":
      return chain(
        "\\union",
        [...shape.cases].map(([tag, value]) => records([[tag, set(value)]])),
      );
    case "record": {
      const factors = shape.fields.map(set);
      if (!isTuple(shape))
        return chain("\\union", recordVariants(shape.keys, factors, shape.layouts ?? []).map(records));
      // `\X` needs at least two factors
      if (factors.length === 0) return literal(makeSet([makeTuple([])]));
      return factors.length === 1 ? call("->", literal(makeSet([1])), factors[0]) : { kind: "product", factors, span };
    }
    case "function": {
      const keys = generatedSet(shape.keys, { ...extent, narrows: narrows && "all", domains: [] });
      const variable = { ...extent.fresh(), name: "d" };
      const domains = bounded("Cardinality", call("SUBSET", keys), extent);
      if (domain !== undefined) {
        const functions = { ...call("->", domain, set(shape.range)), span };
        return { ...conditional({ ...call("\\in", domain, domains), span }, functions, literal(makeSet([]))), span };
      }
      const sets = bind("map", [{ variable, set: domains }], {
        ...call("->", local(variable), set(shape.range)),
        span,
      });
      // the symbolic evaluator chooses from the functions on a few keys as from any comprehension
      const isListed =
        extent.size !== null && (keys.kind === "literal" || (keys.kind === "builtin" && keys.operator === "BOOLEAN"));
      return { kind: "builtin", operator: "UNION", arguments: [sets], ...(isListed ? {} : { isLazy: true }), span };
    }
  }
}

/** Returns the integers that the spec uses with any part of a type. Precondition: `whyNotGenerated` is null. */
export function integersIn({ shape }: Unknown): readonly number[] {
  if (shape === null) return [];
  return shape.kind === "integers" ? [...(shape.seen ?? [])] : partsOfShape(shape).flatMap(integersIn);
}

/** The strings and model values of a type with which the spec uses `seen`. */
function atoms(seen: readonly Value[], { narrows, modelValues, span }: Extent): Expr {
  const isClosed = seen.includes(unit) || seen.some(isTypedModelValue);
  if (isClosed || (narrows !== undefined && seen.length > 0)) return literal(makeSet(seen));
  const [suffix, ...others] = new Set(seen.filter((value) => typeof value === "string").map(typeSuffix));
  const ofType = suffix === undefined || others.length > 0 ? {} : { suffix };
  const strings: Expr = { kind: "builtin", operator: "STRING", arguments: [], ...ofType, span };
  const models = [...seen, ...modelValues].filter((value) => typeof value !== "string" && !isTypedModelValue(value));
  return models.length === 0 ? strings : { ...call("\\union", literal(makeSet(models)), strings), span };
}

/** Returns `{x \in all : measure(x) <= size}`, or `all` if there is no bound. */
function bounded(measure: "Cardinality" | "Len", all: Expr, { size, fresh, span }: Extent): Expr {
  if (size === null) return { ...all, span };
  const variable = { ...fresh(), name: "x" };
  const body = { ...call("\\leq", call(measure, local(variable)), size), span };
  return { kind: "filter", binding: { variable, set: { ...all, span } }, body, isGenerated: true, span };
}

const standardNames = ["Int", "Seq", "Len", "Cardinality", "\\leq"] as const;

/** Returns the text of `generatedSet`, with only the standard operators in scope. A size that is no literal is `n`. */
export function generatedText(program: Program, type: Unknown, extent: Extent): string {
  const n = { ...extent.fresh(), name: "n" };
  const size = extent.size === null || extent.size.kind === "literal" ? extent.size : local(n);
  const library = new Map(standardNames.map((name) => [name, { module: "", name, access: "visible" } as const]));
  const namespace = { ...program.namespace, taken: new Set<string>(), library };
  const printed = printExpression({ ...program, variables: [], namespace }, generatedSet(type, { ...extent, size }), {
    width: Infinity,
    locals: new Map([[n.id, n.name]]),
    nameOf: printValue,
  });
  invariant(printed.kind === "printed", "a type has only standard operators and literals");
  return printed.text;
}
