import type { Span } from "../../base/span.ts";
import { type Diagnostic, positionOf, type Sources } from "../../core/diagnostic/index.ts";
import { call, conditional, literal, local } from "../../core/ir/build.ts";
import type { BoundVariable, Check, Expr, Problem } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { formulasOf } from "../config/assemble.ts";
import type { Annotations } from "./annotations.ts";
import { generateDiagnostic } from "./catalogue.ts";
import { type Extent, generatedSet, generatedText, integersIn, whyNotGenerated } from "./generated-set.ts";
import { generatorTypes } from "./generator-types.ts";
import { type Generator, isGenerator, keyOf } from "./generator.ts";
import { hoistChoices } from "./hoist-choices.ts";
import type { Unknown } from "./shape.ts";
import { statedDomains } from "./stated-domains.ts";
import { partsUnderEnabled } from "./parts-under-enabled.ts";

/** A problem in which `Gen` is a choice from a set. */
export interface Generated {
  readonly problem: Problem;
  /** `ranges` limit generated variables to the scalars that the spec uses with their types. `problem` generates only
   *  within the given ones; if those hold in all initial states, it has the same behaviours. Null if there are none. */
  readonly near: { readonly ranges: readonly Check[]; readonly problem: (ranges: readonly Check[]) => Problem } | null;
  /** The problem in which a Gen is an error if its set may omit values (`isComplete`). Null if no set does. */
  readonly strict: Problem | null;
  readonly diagnostics: readonly Diagnostic[];
}

type Fresh = () => BoundVariable;

/** Returns the set that replaces a generator. `equal` is the other side if it stands in an equation. */
type SetOf = (generator: Generator, fresh: Fresh, equal?: Expr) => Expr;

const mayChoose = reaches(isGenerator);

/** Returns the problem in which `Gen(n)` is a choice from the values of its type whose collections have up to n
 *  elements, with a note for each. Where no type is found, evaluating `Gen` says why. */
export function withGenerators(problem: Problem, annotations?: () => Annotations, sources?: Sources): Generated {
  const { program } = problem;
  if (!formulasOf(problem).some((e) => mayChoose(program, e)))
    return { problem, near: null, strict: null, diagnostics: [] };
  const { typeOf, isComplete, modelValues } = generatorTypes(
    problem,
    annotations?.() ?? { types: new Map(), hasFixedType: () => false },
  );
  const extentOf = ({ arguments: [size], span }: Generator, fresh: Fresh): Extent => {
    return { size: size.kind === "lambda" ? null : size, modelValues, fresh, span };
  };
  const onlyInInit = generatorsOnlyInInit(problem);
  const notes = new Map<string, Diagnostic>();
  const ranges = new Map<string, Check>();
  let areExact = true;
  /** Returns the narrowest set whose range is among `holding`. Records the notes and all ranges. */
  const setOf = (holding: readonly Check[], generator: Generator, fresh: Fresh, equal?: Expr): Expr => {
    const [type, extent, { span }] = [typeOf(generator), extentOf(generator, fresh), generator];
    const reason = whyNotGenerated(type, sources && ((place) => placeIn(sources, place)));
    if (reason !== null) return refusal(generator, reason);
    areExact &&= isComplete(generator);
    notes.set(keyOf(generator), generateDiagnostic("N341", { set: generatedText(program, type, extent) }, span));
    const target = equal && onlyInInit.has(keyOf(generator)) ? throughNames(program, equal) : null;
    if (target?.kind !== "variable") return generatedSet(type, extent);
    const whole = generatedText(program, type, { ...extent, size: null });
    const domains = statedDomains(problem, target);
    for (const narrowing of narrowingsOf(type)) {
      const anySize = { ...extent, ...narrowing, size: null };
      const text = generatedText(program, type, anySize);
      const name = `${program.variables[target.variable].name} \\in ${text}`;
      if (holding.some((range) => range.name === name)) return generatedSet(type, { ...extent, ...narrowing, domains });
      const expr = { ...call("\\in", target, generatedSet(type, anySize)), span };
      if (text !== whole) ranges.set(name, { name, expr, span, about: "state", role: "required" });
    }
    return generatedSet(type, { ...extent, domains });
  };
  const within = (holding: readonly Check[]): Problem => replaced(problem, (...call) => setOf(holding, ...call));
  const all = within([]);
  const near = ranges.size === 0 ? null : { ranges: [...ranges.values()], problem: within };
  const exactOnly: SetOf = (generator, fresh) =>
    isComplete(generator) ? setOf([], generator, fresh) : refusal(generator, "its type is not fully known");
  return {
    problem: all,
    near,
    strict: areExact ? null : replaced(problem, exactOnly),
    diagnostics: [...notes.values()],
  };
}

/** Returns the candidate ranges of a type, the narrowest first. A computed integer, such as an index, often stays among
 *  those that the spec uses with the other parts. */
function narrowingsOf(type: Unknown): readonly Pick<Extent, "narrows" | "integers">[] {
  return [{ narrows: "all" }, { narrows: "all", integers: new Set(integersIn(type)) }, { narrows: "atoms" }];
}

/** Returns the keys of the generators that only Init evaluates. */
function generatorsOnlyInInit(problem: Problem): ReadonlySet<string> {
  const { program, init } = problem;
  if (init === null) return new Set();
  const partsOf = (e: Expr) => [...reachable(e, (part) => evaluatedParts(part, program))];
  const elsewhere = [...formulasOf({ ...problem, init: null }).flatMap(partsOf), ...partsUnderEnabled(program, [init])];
  const [keys, others] = [partsOf(init), elsewhere].map((all) => all.filter((e) => isGenerator(e, program)).map(keyOf));
  return new Set(keys.filter((key) => !others.includes(key)));
}

function replaced(problem: Problem, setOf: SetOf): Problem {
  const { program } = problem;
  const generatorIn = (e: Expr | undefined): Generator | null =>
    e?.kind === "apply" && e.definition < program.definitions.length && isGenerator(e, program) ? e : null;
  const withGenerator = <T>(e: Expr | undefined, make: (generator: Generator) => T): T | null => {
    const generator = generatorIn(e);
    return generator && make(generator);
  };
  return hoistChoices(problem, {
    name: "generated",
    sharing: "inlined",
    isTotal: true,
    isChoice: isGenerator,
    mayChoose,
    replace: (e, chosen, fresh) => withGenerator(e, (gen) => ({ set: setOf(gen, fresh), value: local(chosen) })),
    rangeOf: (left, e, fresh) => withGenerator(e, (gen) => setOf(gen, fresh, left)) ?? e,
    unionOf: (set, fresh) =>
      set.kind === "set" && set.elements.length === 1
        ? withGenerator(set.elements[0], (gen) => setOf(gen, fresh))
        : withGenerator(set, (gen) => elementsOf(gen, setOf(gen, fresh))),
  }).problem;
}

/** Returns the union of the generated `sets`: a choice from a generated set needs only one of its elements. */
function elementsOf({ arguments: [size], span }: Generator, sets: Expr): Expr {
  const all = sets.kind === "filter" ? sets.binding.set : sets;
  const [elements] = all.kind === "builtin" && all.operator === "SUBSET" ? all.arguments : [];
  if (elements === undefined || elements.kind === "lambda" || size.kind === "lambda")
    return { ...call("UNION", sets), span };
  return { ...conditional(call("\\leq", literal(1), size), elements, { kind: "set", elements: [], span }), span };
}

function placeIn(sources: Sources, { file, start }: Span): string {
  const { line, column } = positionOf(sources.get(file) ?? "", start);
  return `${file}:${line}:${column}`;
}

function refusal({ span }: Generator, reason: string): Expr {
  return { ...call("NotSupported", literal(`Gen, where ${reason} (write x \\in S instead of x = Gen(n)),`)), span };
}
