import type { Span } from "../../base/span.ts";
import type { Argument, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";
import { isGenerator, type Generator, keyOf } from "./generator.ts";
import { isLinearIn, mentions } from "./local-uses.ts";

/** The tests of whether a definition is monomorphic. */
interface OwnTypes {
  /** Whether a `@type` annotation precedes the name at `span`. */
  readonly isAnnotated: (span: Span) => boolean;
  /** Whether `body` alone determines the type of a generator in it. */
  readonly determines: (body: Expr, generator: Generator) => boolean;
}

/**
 * Returns the keys of the generators that Apalache may evaluate more often than Talus. It inlines a LET definition whose
 * type is polymorphic, such as `g == Gen(1)` without an annotation, so that each use has its own value.
 */
export function maybeInlined(program: Program, formulas: readonly Expr[], own: OwnTypes): ReadonlySet<string> {
  const unannotatedParts = (e: Argument): readonly Argument[] =>
    e.kind === "apply" && own.isAnnotated(program.definitions[e.definition].span) ? [] : evaluatedParts(e, program);
  const lets = formulas
    .flatMap((formula) => [...reachable(formula, (e) => evaluatedParts(e, program))])
    .filter((e) => e.kind === "let");
  const keys = new Set<string>();
  for (const e of new Set(lets))
    for (const { id, parameters, body, span } of e.definitions) {
      if (parameters.length > 0 || own.isAnnotated(span)) continue;
      const generators = [...reachable(body, unannotatedParts)].filter((part) => isGenerator(part, program));
      if (generators.length === 0 || isUsedOnce(program, e, id)) continue;
      for (const generator of generators) if (!own.determines(body, generator)) keys.add(keyOf(generator));
    }
  return keys;
}

function isUsedOnce(program: Program, { definitions, body }: Extract<Expr, { kind: "let" }>, id: LocalId): boolean {
  return definitions.every((d) => !mentions(d.body, id)) && isLinearIn(program, body, id);
}
