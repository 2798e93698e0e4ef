import { children } from "../../core/ir/children.ts";
import type { Argument, DefId, Definition, Namespace, Program } from "../../core/ir/ir.ts";
import { reachable } from "../../core/ir/reachable.ts";
import { reaches } from "../../core/ir/reaches.ts";
import type { ModelValue, Value } from "../../core/value/value.ts";
import { concat, type Doc, group, line, render } from "./doc.ts";
import { definitionDoc, pieceOf } from "./expression-doc.ts";
import { isHidden } from "./inline-hidden.ts";
import { closed, listOf } from "./precedence.ts";
import type { Unprintable } from "./print-expression.ts";
import { constantFor, freshName, rootScope, type PrintScope } from "./scope.ts";
import { UnprintableError } from "./unprintable.ts";

export interface PrintedDefinitions {
  readonly kind: "printed";
  /** Units of a module, each after those that it uses. */
  readonly lines: readonly string[];
  /** All names that the units declare or define. */
  readonly names: readonly string[];
  /** The constants that they declare for model values without a name. The configuration must assign them. */
  readonly constants: readonly { readonly name: string; readonly value: ModelValue }[];
}

/** A definition, and the name that it is printed under. */
interface Unit {
  readonly name: string;
  readonly definition: Definition;
}

/**
 * Prints the `wanted` definitions under the given names, for a module that extends the root module of `program`. Each
 * definition that they reach and that is hidden from such a module, such as a LOCAL one, is printed too, with a name
 * that is not `taken`. Nothing is inlined, so `ProgramComparison` can compare the parsed text with the program.
 */
export function printDefinitions(
  program: Program,
  wanted: ReadonlyMap<string, DefId>,
  taken: ReadonlySet<string>,
): PrintedDefinitions | Unprintable {
  // TLA+ has no shadowing, so a name is used either at the top level or for bound variables, never for both
  const names = new Set(wanted.keys());
  const bound = new Set<string>();
  const isFree = (name: string): boolean => !taken.has(name) && !names.has(name);
  const fresh = (preferred: string): string => {
    const name = freshName(preferred, rootScope(program, { mayBind: (n) => isFree(n) && !bound.has(n) }));
    names.add(name);
    return name;
  };
  const units = inDependencyOrder(program, new Set(wanted.values())).flatMap((definition) => {
    const given = [...wanted.keys()].filter((name) => wanted.get(name) === definition.id);
    const own = given.length > 0 ? given : [fresh(definition.name.replaceAll("!", "_"))];
    return own.map((name) => ({ name, definition }));
  });
  const constants = new Map<ModelValue, string>();
  /** Names a model value by a constant of the spec that equals it, or else by a new constant. */
  const nameOf = (value: Value): string | null => {
    if (typeof value !== "object" || value.kind !== "model") return null;
    const constant = constantFor(program, value);
    const path = constant && program.namespace.definitions.get(constant.id);
    if (path === undefined && !constants.has(value)) constants.set(value, fresh(value.name));
    return path?.map(({ name }) => name).join("!") ?? constants.get(value) ?? null;
  };
  const mayBind = (name: string): boolean => {
    if (!isFree(name)) return false;
    bound.add(name);
    return true;
  };
  const scope = rootScope({ ...program, namespace: withUnits(program.namespace, units) }, { nameOf, mayBind });
  try {
    const body = unitLines(units, scope, fresh);
    const lines = [
      ...[...scope.modules].sort().map((module) => `INSTANCE ${module}`),
      ...(constants.size === 0 ? [] : [`CONSTANTS ${[...constants.values()].join(", ")}`]),
      ...body,
    ];
    const declared = [...constants].map(([value, name]) => ({ name, value }));
    return { kind: "printed", lines, names: [...names], constants: declared };
  } catch (error) {
    if (error instanceof UnprintableError) return { kind: "unprintable", reason: error.message };
    throw error;
  }
}

/** A fairness condition is printed from its third argument. */
const printedParts = (e: Argument): readonly Argument[] =>
  e.kind === "temporal" && e.arguments.length === 3 ? [e.arguments[2]] : children(e);

/** Returns the `roots` and the hidden definitions that they reach, each after those that it uses, unless they
 *  recurse. */
function inDependencyOrder(program: Program, roots: ReadonlySet<DefId>): readonly Definition[] {
  const seen = new Set<DefId>();
  const ordered: Definition[] = [];
  const visit = (id: DefId): void => {
    if (seen.has(id)) return;
    seen.add(id);
    for (const e of reachable(program.definitions[id].body, printedParts))
      if (e.kind === "apply" && (roots.has(e.definition) || isHidden(e, program))) visit(e.definition);
    ordered.push(program.definitions[id]);
  };
  roots.forEach(visit);
  return ordered;
}

/** Returns the namespace in which each unit's definition has its printed name; the first, if it has several. */
function withUnits(namespace: Namespace, units: readonly Unit[]): Namespace {
  const paths = new Map(
    units.toReversed().map(({ name, definition }) => [definition.id, [{ name, arity: definition.parameters.length }]]),
  );
  const others = (names: Namespace["definitions"]): Namespace["definitions"] =>
    new Map([...names].filter(([id]) => !paths.has(id)));
  return {
    ...namespace,
    definitions: new Map([...namespace.definitions, ...paths]),
    constants: others(namespace.constants),
    overridden: others(namespace.overridden),
  };
}

/**
 * Prints the units. ENABLED does not distribute over substitution (*Specifying Systems*, 17.8), so the variables that
 * an INSTANCE replaces under ENABLED cannot be inlined. They become the variables of a nested module, which holds the
 * definitions that reach them and is then instantiated with the same substitution.
 */
function unitLines(units: readonly Unit[], scope: PrintScope, fresh: (preferred: string) => string): readonly string[] {
  const own = new Set(units.map(({ definition }) => definition.id));
  const reachesMapped = reaches(
    (e) => e.kind === "replaced",
    (e, { definitions }) =>
      e.kind === "apply" && own.has(e.definition) ? [definitions[e.definition].body, ...e.arguments] : printedParts(e),
  );
  const inner = units.filter(({ definition }) => reachesMapped(scope.program, definition.body));
  const outer = units.filter((unit) => !inner.includes(unit));
  if (inner.length === 0) return definitionLines(outer, scope);
  const module = fresh("Mapped");
  const variables = inner.filter(({ definition }) => definition.body.kind === "replaced");
  const mapping = variables.map(({ name, definition: { parameters, body } }) => {
    if (body.kind !== "replaced" || parameters.length > 0 || reachesMapped(scope.program, body.current))
      throw new UnprintableError(
        "it has ENABLED or fairness under a mapping that depends on a parameter or on ENABLED",
      );
    return concat(`${name} <- `, closed(pieceOf(body.current, scope)));
  });
  const others = inner.filter((unit) => !variables.includes(unit));
  return [
    ...definitionLines(outer, scope),
    "",
    `---- MODULE ${module} ----`,
    `VARIABLES ${variables.map(({ name }) => name).join(", ")}`,
    ...definitionLines(others, scope),
    "====",
    ...linesOf(group(concat(`INSTANCE ${module} WITH`, line(2), listOf("", mapping, "")))),
  ];
}

function definitionLines(units: readonly Unit[], scope: PrintScope): readonly string[] {
  const announced = units
    .filter(({ definition }) => definition.recursive)
    .map(({ name, definition: { parameters } }) =>
      parameters.length === 0 ? name : `${name}(${parameters.map(() => "_").join(", ")})`,
    );
  return [
    ...(announced.length === 0 ? [] : [`RECURSIVE ${announced.join(", ")}`]),
    ...units.flatMap(({ name, definition }) => linesOf(definitionDoc(name, definition, scope))),
  ];
}

const linesOf = (doc: Doc): readonly string[] => render(doc, "", 100).split("\n");
