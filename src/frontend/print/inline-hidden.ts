import { noSpan as span } from "../../base/span.ts";
import { local } from "../../core/ir/build.ts";
import { children } from "../../core/ir/children.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Argument, DefId, Expr, LocalDefinition, LocalId, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { UnprintableError } from "./unprintable.ts";

type Application = Extract<Expr, { kind: "apply" }>;

/** Whether `e` applies a definition that a module which extends the spec cannot name. */
export function isHidden(e: Application, { namespace }: Program): boolean {
  const { definitions, constants, overridden, library } = namespace;
  return ![definitions, constants, overridden, library].some((names) => names.has(e.definition));
}

/**
 * ENABLED does not distribute over substitution, so inlining such a variable of an instance would change the meaning.
 */
const substitutesUnderEnabled = reaches(
  (e) => e.kind === "replaced",
  (e, program) =>
    e.kind === "apply" && isHidden(e, program) ? [program.definitions[e.definition].body, ...e.arguments] : children(e),
);

/**
 * Returns an equivalent expression without hidden definitions: those that a module extending the spec cannot name, such
 * as LOCAL ones and the substitutions of an INSTANCE.
 *
 * One that has no parameters and a single use is replaced by its body. The others become one LET around the whole
 * expression, so the size stays linear. Every recursive function becomes a LET definition, since TLA+ has no other
 * syntax for it. New locals have negative ids, which cannot clash with those of the program.
 */
export function inlineHidden(program: Program, root: Expr): Expr {
  if (substitutesUnderEnabled(program, root))
    throw new UnprintableError("it has ENABLED or fairness of an instance whose variables are replaced by expressions");
  const uses = countUses(program, root);
  const hoisted = new Map<DefId, LocalId>();
  const definitions: LocalDefinition[] = [];
  let lastId = 0;
  const freshId = (): LocalId => --lastId as LocalId; // ids are branded numbers
  /** A recursive function that is the whole body of a definition needs no LET of its own. */
  const visitDefinitionBody = (e: Expr): Expr => (e.kind === "function" ? mapParts(e, visit) : visit(e));

  const inlineCall = (e: Application): Expr => {
    const { parameters, body: own, recursive, name: path } = program.definitions[e.definition];
    const isLeaf = own.kind === "literal" || own.kind === "variable";
    if (parameters.length === 0 && !recursive && (isLeaf || uses.get(e.definition) === 1)) return visit(own);
    const name = path.slice(path.lastIndexOf("!") + 1);
    const id = hoisted.get(e.definition) ?? freshId();
    if (!hoisted.has(e.definition)) {
      hoisted.set(e.definition, id);
      const inlined = parameters.length === 0 ? visitDefinitionBody(own) : visit(own);
      definitions.push({ id, name, parameters, body: inlined, recursive, span });
    }
    if (parameters.length === 0) return local({ id, name });
    return mapParts({ kind: "apply-local", id, name, arguments: e.arguments, span }, visit);
  };

  const visit = (e: Expr): Expr => {
    if (e.kind === "apply" && isHidden(e, program)) return inlineCall(e);
    if (e.kind === "let") {
      const own = e.definitions.map((d) => ({
        ...d,
        body: d.parameters.length === 0 ? visitDefinitionBody(d.body) : visit(d.body),
      }));
      return { ...e, definitions: own, body: visit(e.body) };
    }
    // WF and SF: rebuild the third argument, ENABLED <<action>>_subscript, from the other two
    if (e.kind === "temporal" && e.arguments.length === 3) {
      const [subscript, action] = e.arguments.slice(0, 2).map(visit);
      const step: Expr = { kind: "enabled", body: { kind: "angle-action", action, subscript, span }, span };
      return { ...e, arguments: [subscript, action, step] };
    }
    const inner = mapParts(e, visit);
    if (e.kind !== "function" || e.self === null) return inner;
    const name = freeLocals(e.body).get(e.self)?.name ?? "f";
    const definition = { id: freshId(), name, parameters: [], body: inner, recursive: false, span };
    return { kind: "let", definitions: [definition], body: local(definition), span };
  };

  const result = visit(root);
  return definitions.length === 0 ? result : { kind: "let", definitions, body: result, span };
}

/** The parts that are printed: a fairness condition has a third, which follows from the other two. */
const partsOf = (e: Argument): readonly Argument[] => (e.kind === "temporal" ? e.arguments.slice(0, 2) : children(e));

/** Counts the calls of each hidden definition, in `root` and in the hidden definitions that it reaches. */
function countUses(program: Program, root: Expr): ReadonlyMap<DefId, number> {
  const uses = new Map<DefId, number>();
  const open: Argument[] = [root];
  for (let e = open.pop(); e !== undefined; e = open.pop()) {
    for (const part of partsOf(e)) open.push(part);
    if (e.kind !== "apply" || !isHidden(e, program)) continue;
    if (!uses.has(e.definition)) open.push(program.definitions[e.definition].body);
    uses.set(e.definition, (uses.get(e.definition) ?? 0) + 1);
  }
  return uses;
}
