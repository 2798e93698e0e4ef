import type { Expr, LocalId, Program } from "../../core/ir/ir.ts";
import type { Value } from "../../core/value/value.ts";
import { render } from "./doc.ts";
import { pieceOf } from "./expression-doc.ts";
import { inlineHidden } from "./inline-hidden.ts";
import { rootScope } from "./scope.ts";
import { UnprintableError } from "./unprintable.ts";

export interface PrintOptions {
  /** Text that starts the first line, such as a bullet. Later lines are indented to match, so a text may be moved only
   *  as a block. */
  readonly prefix?: string;
  /** The line width in columns. Default 100. */
  readonly width?: number;
  /** The names of the free locals. */
  readonly locals?: ReadonlyMap<LocalId, string>;
  /**
   * Returns a name of the target module for a literal, or null. By default, a model value is named by a constant of the
   * spec that equals it, and all other values are spelled out.
   */
  readonly nameOf?: (value: Value) => string | null;
  /** Called before a name is bound. It must return false for names that the target module adds to those of the spec. */
  readonly mayBind?: (name: string) => boolean;
}

export interface Printed {
  readonly kind: "printed";
  readonly text: string;
  /** The standard modules that the target module must extend besides the spec. They clash with none of its names. */
  readonly modules: readonly string[];
}

export interface Unprintable {
  readonly kind: "unprintable";
  /** A clause about the expression: "it has ...". */
  readonly reason: string;
}

/** Prints an expression for a module that extends the root module of `program`. Definitions are written by name, as
 *  `Op` or `I(a)!Op`, or are inlined if they have none there. Bound names are kept unless they are taken. */
export function printExpression(program: Program, e: Expr, options: PrintOptions = {}): Printed | Unprintable {
  const scope = rootScope(program, options);
  try {
    const { doc } = pieceOf(inlineHidden(program, e), scope);
    const text = render(doc, options.prefix ?? "", options.width ?? 100);
    return { kind: "printed", text, modules: [...scope.modules].sort() };
  } catch (error) {
    if (error instanceof UnprintableError) return { kind: "unprintable", reason: error.message };
    throw error;
  }
}

/** Whether a closed expression can be printed with any options. */
export const isPrintable = (program: Program, e: Expr): boolean => printExpression(program, e).kind === "printed";
