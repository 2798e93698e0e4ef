import { inlineText } from "../../../frontend/print/index.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import type { Argument, DefId, Definition, Expr, Program } from "../../../core/ir/ir.ts";
import type { Model } from "../../../frontend/model/index.ts";

/** The texts by which a module that extends the spec refers to its behaviours. */
export interface Behaviour {
  readonly init: string;
  readonly next: string;
  /** The subscript of `[][Next]_vars`. */
  readonly subscript: string;
  /** The definitions that the subscript uses. */
  readonly parts: readonly string[];
  /** The name of the specification formula; null if the configuration names Init and Next. */
  readonly spec: string | null;
}

/** Returns the texts for a model; null if one of them cannot be printed. */
export function behaviourOf(model: Model, init: Expr, next: Expr): Behaviour | null {
  const { config, lowered } = model;
  if (lowered === null) return null;
  const { program } = lowered;
  const initText = inlineText(program, init);
  const nextText = inlineText(program, next);
  if (initText === null || nextText === null) return null;
  const initAndNext = { init: initText, next: nextText };
  const spec = config?.specification?.text ?? null;
  const definition = spec === null ? null : lowered.find(spec);
  if (definition === null) {
    const variables = program.variables.map((v) => v.name).join(", ");
    return { ...initAndNext, subscript: `<<${variables}>>`, parts: [], spec: null };
  }
  // take the subscript of the first `[Next]_vars` in the specification
  for (const e of partsOf(program, definition.body)) {
    if (e.kind !== "box-action") continue;
    const subscript = inlineText(program, e.subscript);
    if (subscript === null) return null;
    return {
      ...initAndNext,
      subscript,
      parts: definitionsIn(program, partsOf(program, e.subscript)).map((d) => d.name),
      spec,
    };
  }
  return null;
}

/** Returns all subexpressions that evaluating `e` may evaluate, without the bodies of the `closed` definitions. */
export const partsOf = (program: Program, e: Expr, closed: ReadonlySet<DefId> = new Set()): readonly Argument[] => [
  ...reachable(e, (part) =>
    part.kind === "apply" && closed.has(part.definition) ? part.arguments : evaluatedParts(part, program),
  ),
];

/** Returns the definitions that these subexpressions call. */
export const definitionsIn = (program: Program, parts: readonly Argument[]): readonly Definition[] =>
  parts.flatMap((part) => (part.kind === "apply" ? [program.definitions[part.definition]] : []));
