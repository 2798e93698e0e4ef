import { call, literal, reference } from "../../core/ir/build.ts";
import type { Definition, DefId, Expr, NamedExpr, Program, Variable } from "../../core/ir/ir.ts";
import type { Type, Types } from "../../core/trace/type.ts";
import { domainList, rangeList, type Value } from "../../core/value/index.ts";
import { asOperand } from "../../semantics/problem/as-operand.ts";
import { splitConjuncts } from "../../semantics/problem/split-conjuncts.ts";
import { definesGen } from "../../frontend/generate/generator.ts";
import { levelOf } from "../../frontend/lower/levels.ts";
import { untypedVariables } from "./candidate-states.ts";
import { domainOf, factsIn, impliedType, listedValues } from "./implied-type.ts";
import { type Narrowing, TypeSets, typeOfString } from "./type-sets.ts";
import type { Obligation } from "./obligation.ts";

/** A candidate that is extended by type conjuncts `x \in S`, and the program that defines its conjuncts. */
export interface TypedCandidate {
  readonly program: Program;
  readonly candidate: NamedExpr;
  /** Whether it is equivalent to the given candidate. If not, its name shows the difference. */
  readonly isEquivalent: boolean;
  /** The annotations that the conjuncts `@type(x)` come from. */
  readonly annotations: Types;
  /** Whether Quint's compiler has checked them. */
  readonly isTypeChecked: boolean;
  /** The facts that those conjuncts add to the declared types of a Quint spec. */
  readonly narrowings: readonly Narrowing[];
}

/**
 * An induction starts from an arbitrary state of the candidate, so each variable needs a conjunct `x \in S`. This adds
 * one for each variable that has none: a type that the candidate implies, or else that of Apalache's `@type`
 * annotation. For a Quint spec, which declares the types, `sample` gives reachable states.
 * A conjunct `x = Gen(n)` is dropped, since a proof has no size bound.
 *
 * Nothing here is trusted: the added conjuncts are proved like the others.
 */
export function typedCandidate(
  program: Program,
  given: NamedExpr,
  annotations: () => Types,
  sample?: () => readonly (readonly Value[])[],
): TypedCandidate {
  const isTypeChecked = sample !== undefined;
  const all = splitConjuncts(program, given);
  const kept = all.filter(({ expr }) => !isGenerated(program, expr));
  const withoutGen = { ...given, expr: conjunction([literal(true), ...kept.map(({ expr }) => expr)], given) };
  const untyped = untypedVariables(program, withoutGen);
  const facts = untyped.length === 0 ? [] : factsIn(program, withoutGen.expr);
  const types = untyped.length === 0 ? new Map<string, Type>() : annotations();
  const sets = new TypeSets(program, types, sample);
  const added = untyped.flatMap((one) => typeConjunct(program, one, facts, types.get(one.name), sets) ?? []);
  const conjuncts = [...kept, ...added];
  if (conjuncts.length === 0 || (added.length === 0 && kept.length === all.length))
    return { program, candidate: given, isEquivalent: true, annotations: new Map(), isTypeChecked, narrowings: [] };
  const defined = withDefinitions(program, conjuncts);
  const annotated = added.filter(({ isImplied }) => !isImplied).map(({ name }) => name);
  const base = kept.length === all.length ? given.name : `${asOperand(given.name)} without Gen`;
  const listed = sample !== undefined && annotated.length > 1 ? ["@types"] : annotated;
  const name = annotated.length === 0 ? base : [asOperand(base), ...listed].join(" /\\ ");
  return {
    program: defined.program,
    candidate: { ...given, name, expr: conjunction(defined.references, given) },
    isEquivalent: name === given.name,
    annotations: types,
    isTypeChecked,
    narrowings: sets.narrowings,
  };
}

/** Returns the program with a definition for each predicate, and a use of each. */
export function withDefinitions(
  program: Program,
  predicates: readonly NamedExpr[],
): { readonly program: Program; readonly references: readonly Expr[] } {
  const definitions = predicates.map(
    ({ name, expr, span }, i): Definition => ({
      id: (program.definitions.length + i) as DefId, // the next unused ids
      name,
      parameters: [],
      captured: 0,
      body: expr,
      recursive: false,
      level: levelOf(program, expr),
      span,
    }),
  );
  return {
    program: { ...program, definitions: [...program.definitions, ...definitions] },
    references: definitions.map(reference),
  };
}

/** Drops those counterexamples to a conjunct `@type(x)` in which x may still have the annotated type. The conjunct's
 *  set covers only part of that type: it lacks computed strings, for example. An obligation without a remaining
 *  counterexample becomes `unknown`. If a compiler has checked the types, x always has its type. */
export function withoutWellTyped(
  o: Obligation,
  { variables }: Program,
  { annotations, isTypeChecked }: Pick<TypedCandidate, "annotations" | "isTypeChecked">,
): Obligation {
  if (o.answer !== "fails") return o;
  const variable = variables.find(({ name }) => o.conjunct.name === `@type(${name})`);
  const type = variable && annotations.get(variable.name);
  if (variable === undefined || type === undefined) return o;
  const counterexamples = o.counterexamples.filter((verdict) => {
    const last = "trace" in verdict ? verdict.trace?.states.at(-1) : undefined;
    return !isTypeChecked && last !== undefined && !mayHaveType(last.values[variable.id], type);
  });
  if (counterexamples.length > 0) return { ...o, counterexamples };
  const reason = `${variable.name} takes a value that ${o.conjunct.name} does not list, such as a computed string or a new key: add a conjunct ${variable.name} \\in S`;
  return { ...o, answer: "unknown", counterexamples, reason };
}

/** False only if the value is certainly outside the type. An annotation need not list exactly the fields of a
 *  record. */
function mayHaveType(value: Value, type: Type): boolean {
  // a name in lower case is a type variable or an alias
  if (type.kind === "variant" || (type.kind === "name" && /^[a-z]/.test(type.name))) return true;
  if (typeof value !== "object") return type.kind === "name" && scalarTypes(value).includes(type.name);
  if (value.kind === "model") return type.kind === "name" && type.name !== "Int" && type.name !== "Bool";
  if (value.kind === "set") return type.kind === "Set" && value.elements.every((v) => mayHaveType(v, type.element));
  const keys = domainList(value);
  const values = rangeList(value);
  switch (type.kind) {
    case "name":
    case "Set":
      return false;
    case "Seq":
      return value.kind === "tuple" && values.every((v) => mayHaveType(v, type.element));
    case "tuple":
      return (
        value.kind === "tuple" &&
        values.length === type.elements.length &&
        values.every((v, i) => mayHaveType(v, type.elements[i]))
      );
    case "function":
      return keys.every((key, i) => mayHaveType(key, type.key) && mayHaveType(values[i], type.value));
    default:
      return keys.every((key, i) => {
        if (typeof key !== "string") return false;
        const field = type.fields.get(key);
        return field === undefined || mayHaveType(values[i], field);
      });
  }
}

function scalarTypes(value: boolean | number | bigint | string): readonly string[] {
  if (typeof value === "string") return [typeOfString(value)];
  return typeof value === "boolean" ? ["Bool"] : ["Int", "Real"];
}

const conjunction = (items: readonly Expr[], { span }: NamedExpr): Expr => ({ kind: "and", items, span });

/** Whether `e` is `x = Gen(n)`, which may also be written with Apalache's `:=`. */
function isGenerated(program: Program, e: Expr): boolean {
  if (e.kind !== "builtin" && e.kind !== "apply") return false;
  const name = e.kind === "builtin" ? e.operator : program.definitions[e.definition].name;
  const right = e.arguments.at(1);
  return /(?:^|!):?=$/.test(name) && right?.kind === "apply" && definesGen(program, right.definition);
}

/** Returns the conjunct `type(x)` if the facts imply one, else `@type(x)` from the annotation, else null. */
function typeConjunct(
  program: Program,
  declared: Variable,
  facts: readonly Expr[],
  annotation: Type | undefined,
  sets: TypeSets,
): (NamedExpr & { readonly isImplied: boolean }) | null {
  const { id, name, span } = declared;
  const variable: Expr = { kind: "variable", variable: id, span };
  // an annotation must not widen an explicit list of values; it only shows that they are comparable
  const listed = annotation === undefined ? null : listedValues(program, variable, facts);
  const implied = impliedType(program, variable, facts) ?? listed;
  const set = implied ?? (annotation && sets.of(declared, annotation, domainOf(program, variable, facts))) ?? null;
  if (set === null) return null;
  const expr = { ...call("\\in", variable, set), span };
  return { name: `${implied === null ? "@" : ""}type(${name})`, expr, span, isImplied: implied !== null };
}
