import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { withoutChecks } from "../../core/ir/checks-of.ts";
import { localLimit } from "../../core/ir/shift-locals.ts";
import type { Argument, Check, Expr, LocalId, Problem, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { generateDiagnostic } from "./catalogue.ts";
import { coversShape } from "./covers-shape.ts";
import { type Generator, type Hoist, type Replace, isGenerator, replaceGenerators } from "./generators.ts";
import { hoistGenerators } from "./hoist-generators.ts";
import { Inference } from "./infer.ts";
import { negativeParts } from "./negative-parts.ts";
import { countNewStrings, omitsValues } from "./new-strings.ts";
import type { StateType } from "../types/state-type.ts";
import { type Described, describeType } from "./describe-type.ts";
import { type Extent, resolveType } from "./resolve-type.ts";
import { shapeOfType } from "./shape-of-type.ts";
import type { Value } from "../../core/value/index.ts";
import type { Types } from "../../core/trace/type.ts";

/** What `Gen` stands for. */
export interface Generated {
  readonly problem: Problem;
  /** The problem with fewer integers: those that the spec writes where the values of Gen have integers. It is the same one
   *  if `ranges` hold in all initial states of `problem`. Null where there is no such difference. */
  readonly near: { readonly problem: Problem; readonly ranges: readonly Check[] } | null;
  /** The problem in which a Gen is an error if its set may omit values (`omitsValues`). Null if no set does. */
  readonly strict: Problem | null;
  readonly diagnostics: readonly Diagnostic[];
}

/** The problem in which every `Gen(n)` that is chosen from a known shape is a choice from the set of its values of up
 *  to n elements, with a note for each that says so. Where no shape is found, evaluating `Gen` says why. `types`:
 *  returns the annotations of variables, which count only where the uses alone give no shape, or less structure.
 *  `more`: further strings and integer keys to generate. */
export function withGenerators(problem: Problem, types?: () => Types, more: readonly Value[] = []): Generated {
  const { program } = problem;
  if (!program.definitions.some((d) => isGenerator(program, d.id)))
    return { problem, near: null, strict: null, diagnostics: [] };
  const checked = checkedFormulas(problem);
  const inferences = [inferFrom(program, checked), inferFrom(program, [...checked, ...otherDefinitions(program)])];
  const annotations = types?.();
  if (annotations !== undefined && annotations.size > 0)
    for (const invents of [false, true]) inferences.push(inferFrom(program, checked, annotations, invents));
  const fresh = freshLocals(program, checked);
  const describe = (generator: Generator, how: { readonly near: boolean; readonly any?: true }): Described | string => {
    const [size] = generator.arguments;
    const type = typeOf(generator, inferences, { isNear: how.near, more });
    const maxSize = size.kind === "lambda" || how.any === true ? undefined : size;
    return typeof type === "string" ? type : describeType(program, type, { maxSize, span: generator.span }, fresh);
  };
  const diagnostics = new Map<Generator, Diagnostic>();
  const all = replaced(problem, fresh, (generator) => {
    const set = describe(generator, { near: false });
    if (typeof set === "string") return refusal(generator, set);
    diagnostics.set(generator, generateDiagnostic("N341", { set: set.text }, generator.span));
    return set.expr;
  });
  const isPartial = (generator: Generator): boolean => {
    const type = typeOf(generator, inferences, { isNear: false, more });
    return typeof type !== "string" && omitsValues(type);
  };
  const strict = [...diagnostics.keys()].some(isPartial)
    ? replaced(problem, fresh, (generator) => {
        const set = isPartial(generator) ? "it has strings, keys or fields" : describe(generator, { near: false });
        return typeof set === "string" ? refusal(generator, set) : set.expr;
      })
    : null;
  return { problem: all, near: nearProblem(problem, fresh, describe), strict, diagnostics: [...diagnostics.values()] };
}

/** Returns the first inferred type that has the structure of the annotation, or else the first of any. The inferences
 *  from the third on use the annotations. */
function typeOf(
  generator: Generator,
  inferences: readonly Inference[],
  extent: Omit<Extent, "newStrings">,
): StateType | string {
  const newStrings = countNewStrings(generator.arguments[0]);
  const shapes = inferences.map((inference) => inference.generated(generator));
  const found = shapes.map((shape) => resolveType(shape, { ...extent, newStrings }));
  const annotated = shapes.at(2);
  return (
    found.find((one, i) => typeof one !== "string" && annotated !== undefined && coversShape(shapes[i], annotated)) ??
    found.find((one) => typeof one !== "string") ??
    found[0]
  );
}

/** Only where Init makes variables equal to values of Gen, and nothing else generates: what holds of all initial states
 *  then holds of all that is generated. */
function nearProblem(
  problem: Problem,
  fresh: () => LocalId,
  describe: (generator: Generator, how: { readonly near: boolean; readonly any?: true }) => Described | string,
): Generated["near"] {
  const { program, init, next, fairness, checks, liveness } = problem;
  if (init === null || next === null) return null;
  const ofInit = within(program, [init]);
  const elsewhere = within(program, [next, ...fairness, ...[...checks, ...liveness].map((named) => named.expr)]);
  const ranges = new Map<string, Check>();
  let isEqual = true;
  const near = replaced(problem, fresh, (generator, equal) => {
    const set = describe(generator, { near: true });
    if (typeof set === "string") return refusal(generator, set);
    if (!ofInit.has(generator) && !elsewhere.has(generator)) return set.expr;
    const all = describe(generator, { near: false });
    const any = describe(generator, { near: true, any: true });
    if (typeof all === "string" || typeof any === "string" || all.text === set.text) return set.expr;
    if (equal?.kind !== "variable" || elsewhere.has(generator)) isEqual = false;
    else {
      const { name } = program.variables[equal.variable];
      const { span } = generator;
      const expr: Expr = { kind: "builtin", operator: "\\in", arguments: [equal, any.expr], span };
      ranges.set(`${name} \\in ${any.text}`, { name, expr, span, about: "state", role: "required" });
    }
    return set.expr;
  });
  return isEqual && ranges.size > 0 ? { problem: near, ranges: [...ranges.values()] } : null;
}

const within = (program: Program, formulas: readonly (Expr | null)[]): ReadonlySet<Argument> =>
  new Set(formulas.flatMap((e) => (e === null ? [] : [...reachable(e, (part) => evaluatedParts(part, program))])));

function replaced(problem: Problem, fresh: () => LocalId, replace: Replace): Problem {
  const { program, init, next } = problem;
  const ofBehaviour = within(program, [init, next]);
  const negative = negativeParts(problem);
  const setOf = (generator: Generator): Expr | null => (ofBehaviour.has(generator) ? replace(generator, null) : null);
  const hoist: Hoist = (value, formula) => hoistGenerators(program, value, formula, setOf, fresh);
  const inside = (e: Expr): Expr => replaceGenerators(program, e, replace, hoist, negative);
  const definitions = program.definitions.map((d) => (isGenerator(program, d.id) ? d : { ...d, body: inside(d.body) }));
  return {
    ...problem,
    program: { ...program, definitions },
    init: init === null ? null : inside(init),
    next: next === null ? null : inside(next),
  };
}

function inferFrom(program: Program, formulas: readonly Expr[], types?: Types, invents = false): Inference {
  const inference = new Inference(program, (id) => isGenerator(program, id));
  for (const { id, name } of program.variables) {
    const type = types?.get(name);
    if (type !== undefined) inference.declare(id, shapeOfType(type, invents));
  }
  for (const e of formulas) inference.look(e);
  return inference;
}

/** What is checked. */
function checkedFormulas(problem: Problem): readonly Expr[] {
  const { init, next } = problem;
  const named = withoutChecks(problem, "possible").checks;
  return [...(init === null ? [] : [init]), ...(next === null ? [] : [next]), ...named.map((n) => n.expr)];
}

/** What the spec says of its variables besides: a type invariant that nobody checks, for one. */
function otherDefinitions(program: Program): readonly Expr[] {
  return program.definitions
    .filter(
      (d) =>
        d.parameters.length === 0 && !d.recursive && d.level > 0 && d.level < 3 && !d.body.span.file.startsWith("<"),
    )
    .map((d) => d.body);
}

function refusal(generator: Generator, reason: string): Expr {
  const value = `Gen, where ${reason} (write x \\in S instead of x = Gen(n)),`;
  return {
    kind: "builtin",
    operator: "NotSupported",
    arguments: [{ kind: "literal", value, span: generator.span }],
    span: generator.span,
  };
}

/** Numbers of locals that the program does not use. */
function freshLocals(program: Program, formulas: readonly Expr[]): () => LocalId {
  let next = localLimit(program, formulas);
  return () => next++ as LocalId; // a number that no local has
}
