// Rewrites of a spec that keep its meaning. Most change one definition in the IR, and print it back into the module's text.
import type { Expr, LocalId, Program } from "../../../src/core/ir/ir.ts";
import { asLet } from "../../../src/core/ir/as-let.ts";
import { bind, call, conditional, junction, literal, local, tupled } from "../../../src/core/ir/build.ts";
import { freeLocals } from "../../../src/core/ir/free-locals.ts";
import { mapParts } from "../../../src/core/ir/map-parts.ts";
import { mentionsPrime } from "../../../src/core/ir/mentions-prime.ts";
import { evaluatedParts, reachable } from "../../../src/core/ir/reachable.ts";
import { localLimit } from "../../../src/core/ir/shift-locals.ts";
import { throughNames } from "../../../src/core/ir/through-names.ts";
import { formulasOf } from "../../../src/frontend/config/assemble.ts";
import { type Model, pose } from "../../../src/frontend/model/index.ts";
import { printExpression } from "../../../src/frontend/print/index.ts";

/** Returns a number below `bound`. */
export type Draw = (bound: number) => number;

/** The changed and the new files of a model. */
export interface Rewritten {
  readonly files: Readonly<Record<string, string>>;
  /** The definition or module that was changed. */
  readonly place: string;
}

/** Returns the variants of one expression; none if the rewrite does not apply there. */
type Variants = (e: Expr, program: Program) => readonly Expr[];

const swapped = <T>(items: readonly T[], i: number): readonly T[] => items.with(i, items[i + 1]).with(i + 1, items[i]);

/** Whether a conjunct is written as a test. One that assigns behind a name makes the rewritten spec fail, and is dropped. */
const isTest = (e: Expr): boolean =>
  e.kind !== "unchanged" &&
  !(e.kind === "builtin" && e.arguments.length === 2 && ["prime", "variable"].includes(e.arguments[0].kind));

const inDefinitions: Readonly<Record<string, Variants>> = {
  "swap conjuncts": (e) =>
    e.kind === "and" ? e.items.slice(1).map((_, i) => ({ ...e, items: swapped(e.items, i) })) : [],
  "move a test last": (e, program) => {
    if (e.kind !== "and" || (e.items.every(isTest) && !mentionsPrime(program, e))) return [];
    const tests = e.items.slice(0, -1).filter(isTest);
    return tests.map((test) => ({ ...e, items: [...e.items.filter((item) => item !== test), test] }));
  },
  "name a subexpression": (e, program) => {
    const id = localLimit(program, []) as LocalId;
    const name = "talusNamed";
    const isWorthName = (part: Expr): boolean => !["literal", "variable", "local", "prime"].includes(part.kind);
    const isInScope = (part: Expr): boolean => [...freeLocals(part).keys()].every((one) => freeLocals(e).has(one));
    return partsOf(e)
      .filter((part) => isWorthName(part) && isInScope(part))
      .map((body) => ({
        kind: "let",
        definitions: [{ id, name, parameters: [], body, recursive: false, span: body.span }],
        body: mapParts(e, (part) => (part === body ? local({ id, name }) : part)),
        span: e.span,
      }));
  },
  "inline a call": (e, program) => {
    const isOwn = e.kind === "apply" && !program.definitions[e.definition].span.file.startsWith("<");
    const inlined =
      isOwn && program.definitions[e.definition].level + e.arguments.length > 0 ? asLet(program, e) : null;
    return inlined === null ? [] : [inlined];
  },
  "split a quantifier": (e) => {
    if ((e.kind !== "forall" && e.kind !== "exists") || e.bindings.length < 2) return [];
    return [{ ...e, bindings: e.bindings.slice(0, 1), body: { ...e, bindings: e.bindings.slice(1) } }];
  },
  "join quantifiers": (e) => {
    if ((e.kind !== "forall" && e.kind !== "exists") || e.body.kind !== e.kind) return [];
    const isIndependent = e.body.bindings.every(({ set }) =>
      [...freeLocals(set).keys()].every((id) => freeLocals(e).has(id)),
    );
    return isIndependent ? [{ ...e, bindings: [...e.bindings, ...e.body.bindings], body: e.body.body }] : [];
  },
  "choose, then test": (e, program) => {
    if (e.kind !== "builtin" || e.operator !== "=") return [];
    const [target, value] = e.arguments;
    if (target.kind !== "prime" || target.body.kind !== "variable" || value.kind === "lambda") return [];
    const isSum = value.kind === "builtin" && ["+", "-"].includes(value.operator);
    const around = call("..", call("-", value, literal(20)), call("+", value, literal(20)));
    const set: Expr = isSum ? around : { kind: "set", elements: [value], span: e.span };
    return mentionsPrime(program, value) ? [] : [junction("and", [call("\\in", target, set), e])];
  },
  "update by :> and @@": (e) => {
    if (e.kind !== "except" || e.updates.length > 1) return [];
    const [{ path, at, value }] = e.updates;
    if (path.length > 1) return [];
    const old: Expr = { kind: "select", function: e.base, argument: path[0], span: e.span };
    const withoutAt = (part: Expr): Expr => (part.kind === "local" && part.id === at ? old : mapParts(part, withoutAt));
    const updated = call("@@", call(":>", path[0], withoutAt(value)), e.base);
    return [conditional(call("\\in", path[0], call("DOMAIN", e.base)), updated, e.base)];
  },
  "widen a range": (e, program) => {
    if (e.kind !== "exists" || e.bindings.length > 1 || !mentionsPrime(program, e)) return [];
    const [{ variable, set }] = e.bindings;
    const range = throughNames(program, set);
    if (range.kind !== "builtin" || range.operator !== "..") return [];
    const [low, high] = range.arguments;
    if (low.kind === "lambda" || high.kind === "lambda") return [];
    const wider = call("..", low, call("+", high, literal(20)));
    return [
      bind(
        "exists",
        [{ variable, set: wider }],
        junction("and", [call("<", local(variable), call("+", high, literal(1))), e.body]),
      ),
    ];
  },
};

/** Replaces an expression by a call of `talusOther`, if this returns its argument. */
interface OtherForm {
  readonly argumentOf: (e: Expr) => Expr | null;
  /** The text that defines `talusOther`. */
  readonly definition: string;
}

const summandsOf = (e: Expr): readonly Expr[] =>
  e.kind === "builtin" && e.operator === "+" ? partsOf(e).flatMap(summandsOf) : [e];
const summands = (e: Expr): Expr | null => (summandsOf(e).length > 1 ? tupled(summandsOf(e)) : null);
const counted = (e: Expr): Expr | null => (e.kind === "builtin" && e.operator === "Cardinality" ? partsOf(e)[0] : null);

const byFold = (set: string, term: string): string => String.raw`TalusLibrary == INSTANCE Apalache
talusOther(talusX) == TalusLibrary!ApaFoldSet(LAMBDA talusSum, talusE : talusSum + ${term}, 0, ${set})`;

const byRecursion = (set: string, term: string): string => String.raw`RECURSIVE talusOver(_, _)
talusOver(talusX, talusS) ==
  IF talusS = {} THEN 0 ELSE LET talusE == CHOOSE talusC \in talusS : TRUE IN ${term} + talusOver(talusX, talusS \ {talusE})
talusOther(talusX) == talusOver(talusX, ${set})`;

const otherSums: Readonly<Record<string, OtherForm>> = {
  "add by a fold": { argumentOf: summands, definition: byFold("DOMAIN talusX", "talusX[talusE]") },
  "add by a recursion": { argumentOf: summands, definition: byRecursion("DOMAIN talusX", "talusX[talusE]") },
  "count by a fold": { argumentOf: counted, definition: byFold("talusX", "1") },
  "count by a recursion": { argumentOf: counted, definition: byRecursion("talusX", "1") },
};

const otherOf = (program: Program): { readonly id: LocalId; readonly name: string } => ({
  id: localLimit(program, []) as LocalId,
  name: "talusOther",
});

function inOtherForm(model: Model, { argumentOf, definition }: OtherForm, draw: Draw): Rewritten | null {
  const variants: Variants = (e, program) => {
    const argument = argumentOf(e);
    return argument === null ? [] : [{ kind: "apply-local", ...otherOf(program), arguments: [argument], span: e.span }];
  };
  return inSomeDefinition(model, variants, draw, definition);
}

function partsOf(e: Expr): readonly Expr[] {
  const parts: Expr[] = [];
  mapParts(e, (part) => {
    parts.push(part);
    return part;
  });
  return parts;
}

/** Applies one of the variants, in a random definition that the checks reach. `other` defines `talusOther` before it. */
function inSomeDefinition(model: Model, variants: Variants, draw: Draw, other?: string): Rewritten | null {
  const { problem } = pose(model);
  if (problem === null || model.lowered === null) return null;
  const { program } = model.lowered;
  const reached = new Set(formulasOf(problem).flatMap((e) => [...reachable(e, (x) => evaluatedParts(x, program))]));
  const sites = program.definitions
    .filter(({ body, span, level, instance }) => {
      const isWritten = body.span.file === span.file && body.span.start >= span.end && span.file.endsWith(".tla");
      return reached.has(body) && isWritten && level < 3 && instance === undefined;
    })
    .flatMap((definition) =>
      [...reachable(definition.body)].flatMap((e) =>
        e.kind === "lambda" ? [] : variants(e, program).map((variant) => ({ definition, e, variant })),
      ),
    );
  if (sites.length === 0) return null;
  const { definition, e, variant } = sites[draw(sites.length)];
  const replaced = (part: Expr): Expr => (part === e ? variant : mapParts(part, replaced));
  const locals = new Map(
    [...definition.parameters, ...(other === undefined ? [] : [otherOf(program)])].map(({ id, name }) => [id, name]),
  );
  const printed = printExpression(program, replaced(definition.body), { locals, prefix: "  " });
  if (printed.kind !== "printed") return null;
  const { file, start, end } = definition.body.span;
  const text = model.sources.get(file) ?? "";
  const line = text.lastIndexOf("\n", definition.span.start) + 1;
  const head = `${text.slice(0, line)}${other === undefined ? "" : `${other}\n`}${text.slice(line, start)}`;
  return { files: { [file]: `${head}\n${printed.text}\n${text.slice(end)}` }, place: definition.name };
}

/** Moves the root module's text into a new one, which it instantiates. */
function behindInstance({ name, files, sources, lowered }: Model): Rewritten | null {
  if (lowered === null) return null;
  const inner = `${name}Inner`;
  const text = sources.get(files.spec) ?? "";
  const overridden = lowered.overridden.map(({ entry }) => entry.name.text);
  const constants = lowered.program.definitions.flatMap(({ id, parameters }) => {
    const constant = lowered.constants.get(id);
    if (constant === undefined || overridden.includes(constant)) return [];
    return parameters.length === 0 ? [constant] : [`${constant}(${parameters.map(() => "_").join(", ")})`];
  });
  const variables = lowered.program.variables.map((variable) => variable.name);
  const declared = (keyword: string, names: readonly string[]): string =>
    names.length === 0 ? "" : `${keyword} ${[...new Set(names)].join(", ")}\n`;
  const outer = `---- MODULE ${name} ----\n${declared("CONSTANTS", constants)}${declared("VARIABLES", variables)}INSTANCE ${inner}\n====\n`;
  const moved = text.replace(new RegExp(`(-{4}\\s*MODULE\\s+)${name}\\b`), `$1${inner}`);
  return { files: { [files.spec]: outer, [files.spec.replace(/\.tla$/, "Inner.tla")]: moved }, place: name };
}

/** Adds a state predicate that nothing uses, and that has 2^13 cases for each variable. */
function withUnusedDefinition({ name, files, sources, lowered }: Model): Rewritten | null {
  const variables = lowered?.program.variables.map((variable) => variable.name) ?? [];
  const digits = Array.from({ length: 13 }, (_, i) => i).join(", ");
  const cases = variables.map((x) => `(\\A talusS \\in SUBSET {${digits}} : ENABLED (${x}' = <<${x}, talusS>>))`);
  const text = sources.get(files.spec) ?? "";
  const end = text.search(/^={4}/m);
  if (end < 0 || cases.length === 0) return null;
  return {
    files: { [files.spec]: `${text.slice(0, end)}TalusUnused == ${cases.join(" /\\ ")}\n${text.slice(end)}` },
    place: name,
  };
}

/** Each returns null if it does not apply. Its result may still be ill-formed, or evaluate something that the original
 *  guards; the caller tests both. */
export const rewrites: Readonly<Record<string, (model: Model, draw: Draw) => Rewritten | null>> = {
  ...Object.fromEntries(
    Object.entries(inDefinitions).map(([name, variants]) => [
      name,
      (model: Model, draw: Draw) => inSomeDefinition(model, variants, draw),
    ]),
  ),
  ...Object.fromEntries(
    Object.entries(otherSums).map(([name, form]) => [
      name,
      (model: Model, draw: Draw) => inOtherForm(model, form, draw),
    ]),
  ),
  "put behind an INSTANCE": behindInstance,
  "add an unused definition": withUnusedDefinition,
};
