// The type invariant of a proof by lemmas. Nothing trusts it: it is a part of the certificate.
import { bind, call, literal, local } from "../../core/ir/build.ts";
import type { Expr } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { isInteger, makeSet, type Value } from "../../core/value/index.ts";
import type { StateType, Variant } from "../../frontend/types/state-type.ts";
import { tuning } from "../../runtime/index.ts";
import { sampledTypes } from "./lemma-module.ts";
import type { ProofModule } from "./proof-module.ts";
import { distinctConjuncts, plausibleIn, typesAmong } from "./sources/stated/stated-conjuncts.ts";
import { conjunction } from "./steps/typed-system.ts";
import { untypedVariables } from "../induction/candidate-states.ts";
import type { Glossary } from "./types/glossary.ts";
import type { Row } from "./sources/templates/scopes.ts";
import { typeInvariant } from "./types/type-invariant.ts";
import { isOfVariant } from "./types/type-of.ts";
import type { Sort } from "./types/sorts.ts";
import { cutSet } from "./sample/cut-integers.ts";
import { Place } from "./sample/place.ts";
import type { LemmaSources } from "./lemma-sources.ts";

export interface ProofTypes {
  /** The conjuncts that the certificate states. */
  readonly proved: readonly Expr[];
  /** The same with small integers for Nat, so that the SAT solver can search within them. */
  readonly searched: readonly Expr[];
  /** Whether `proved` gives each variable a finite set. */
  readonly isFinite: boolean;
  /** Whether they were inferred from the sample, and so can be widened. */
  readonly isInferred: boolean;
}

const isUnbounded = reaches((e) => e.kind === "builtin" && ["Nat", "Int", "Seq", "STRING"].includes(e.operator));

/** Returns the types that the spec states; null unless they hold in the sample, and give each variable a set. They are
 *  often far smaller than inferred ones, and carry over to other sizes. */
export function statedTypes({ problem, stated, invariants }: ProofModule, sources: LemmaSources): ProofTypes | null {
  const { program } = problem;
  const conjuncts = distinctConjuncts(program, [...invariants, ...stated()]);
  const isRefuted = (type: Expr): boolean => {
    const state = sources.sample.findCommon(sources.stated(type, "stated").bad, "configured");
    return state !== undefined && sources.sample.configured.refutes(state.values, type);
  };
  const typesWithin = (exprs: readonly Expr[]): readonly Expr[] => {
    const types = typesAmong(program, exprs, tuning.lemmas.maxLength);
    const refuted = types.filter(isRefuted);
    return refuted.length === 0 ? types : typesWithin(exprs.filter((e) => !refuted.includes(e)));
  };
  const proved = typesWithin(conjuncts.filter(plausibleIn(sources.sample.configured.problem)).map(({ expr }) => expr));
  if (untypedVariables(program, conjunction(proved)).length > 0) return null;
  const isFinite = !proved.some((type) => isUnbounded(program, type));
  return { proved, searched: cutAll(sources, proved), isFinite, isInferred: false };
}

/** Returns types with Nat and Seq that contain the states. */
export function unboundedTypes({ glossary }: ProofModule, sources: LemmaSources, states: readonly Row[]): ProofTypes {
  const proved = typeInvariant(sampledTypes(glossary, states), glossary);
  return { proved, searched: cutAll(sources, proved), isFinite: false, isInferred: true };
}

const cutAll = ({ problem }: LemmaSources, types: readonly Expr[]): readonly Expr[] =>
  types.map((type) => cutSet(problem.program, type, tuning.inference.maxInteger));

/**
 * Returns finite types that contain the states; null if their integers or sequences seem unbounded. An integer may be any
 * that its sort has within the constraints, so that copying it preserves the types.
 */
export function finiteTypes(
  { glossary }: ProofModule,
  sources: LemmaSources,
  states: readonly Row[],
): ProofTypes | null {
  const types = sampledTypes(glossary, states);
  const placesIn = (rows: readonly Row[]): readonly Place[] =>
    sources.survey.variables.map(
      ({ sort }, v) =>
        new Place(
          rows.map((row) => row[v]),
          sort,
        ),
    );
  const ofSort = new Map<Sort | undefined, readonly number[]>();
  for (const [v, place] of placesIn(states.filter((state) => sources.sample.configured.isWithin(state))).entries())
    mapType(types[v], place, (variant, { sort, values }) => {
      if (hasIntegers(variant)) ofSort.set(sort, [...(ofSort.get(sort) ?? []), ...numbersIn(values)]);
      return variant;
    });
  const keySorts = sources.survey.variables.flatMap((place) => (place.isFixed ? [place.keys.sort] : []));
  const intervals = new Map<Value, Expr>();
  let [isFinite, nestedLength] = [true, 0];
  const bounded = placesIn(states).map((root, v) =>
    mapType(types[v], root, (variant, { sort, values }, isNested): Variant => {
      if (variant.kind === "sequence") isFinite &&= variant.maxLength !== undefined;
      if (variant.kind === "sequence" && isNested) nestedLength = Math.max(nestedLength, variant.maxLength ?? 0);
      if (!hasIntegers(variant) || (variant.kind === "finite" && keySorts.includes(sort))) return variant;
      const own = numbersIn(values);
      const numbers = own.length > 1 ? [...own, ...(ofSort.get(sort) ?? [])] : own;
      const [min, max] = [Math.min(...numbers), Math.max(...numbers)];
      const isDense = max - min < tuning.inference.maxRange;
      isFinite &&= isDense || new Set(numbers).size < tuning.inference.maxRange / 2;
      const set = makeSet(isDense ? Array.from({ length: max - min + 1 }, (_, i) => min + i) : numbers);
      if (isDense && max > min) intervals.set(set, call("..", literal(min), literal(max)));
      return { kind: "finite", values: set };
    }),
  );
  // a literal set would be printed by the name of any constant that equals it
  const withIntervals = (e: Expr): Expr =>
    e.kind === "literal" ? (intervals.get(e.value) ?? e) : mapParts(e, withIntervals);
  const words = nestedLength === 0 ? glossary : withShortSequences(glossary, nestedLength);
  const proved = typeInvariant(bounded, words).map(withIntervals);
  return isFinite ? { proved, searched: proved, isFinite, isInferred: true } : null;
}

const hasIntegers = (variant: Variant): boolean =>
  variant.kind === "integers" || (variant.kind === "finite" && variant.values.elements.every(isInteger));

const numbersIn = (values: readonly Value[]): readonly number[] => values.filter(isInteger).map(Number);

/** Changes each variant of a type, bottom-up, given its sampled values. `isNested`: no conjunct can bound its length. */
function mapType(
  type: StateType,
  whole: Place,
  change: (variant: Variant, place: Place, isNested: boolean) => Variant,
  isNested = false,
): StateType {
  return type.map((variant) => {
    const place =
      type.length === 1
        ? whole
        : new Place(
            whole.values.filter((value) => isOfVariant(value, variant)),
            whole.sort,
          );
    const isHidden = isNested || type.length > 1;
    const part = (inner: StateType, at: Place, isInside = isHidden): StateType => mapType(inner, at, change, isInside);
    const withParts = (): Variant => {
      if (variant.kind === "set") return { ...variant, element: part(variant.element, place.elements, true) };
      if (variant.kind === "sequence") return { ...variant, element: part(variant.element, place.range, true) };
      if (variant.kind === "function")
        return { ...variant, range: part(variant.range, place.range, isHidden || variant.isPartial === true) };
      if (variant.kind !== "record") return variant;
      return { ...variant, fields: variant.fields.map((field, i) => part(field, place.at(variant.keys[i]))) };
    };
    return change(withParts(), place, isHidden);
  });
}

/** Returns the glossary that writes `Seq(S)` as `UNION {[1..n -> S] : n \in 0..maxLength}`. */
function withShortSequences(glossary: Glossary, maxLength: number): Glossary {
  const standard: Glossary["standard"] = (name, ...args) => {
    if (name !== "Seq") return glossary.standard(name, ...args);
    const variable = glossary.bound("n", []);
    const sequences = call("->", call("..", literal(1), local(variable)), args[0]);
    return call("UNION", bind("map", [{ variable, set: call("..", literal(0), literal(maxLength)) }], sequences));
  };
  return { ...glossary, standard };
}
