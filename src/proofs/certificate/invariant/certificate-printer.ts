import { invariant } from "../../../base/invariant.ts";
import type { Expr, Program } from "../../../core/ir/ir.ts";
import { printExpression, type PrintOptions } from "../../../frontend/print/index.ts";

export interface CertificatePrinter {
  /** Prints an expression after `prefix`, by default as a conjunct of the invariant. Precondition: it is printable. */
  readonly print: (e: Expr, prefix?: string) => string;
  /** The standard modules that the expressions printed so far need. */
  readonly modules: ReadonlySet<string>;
}

/** Returns a printer for the expressions of one certificate. */
export function certificatePrinter(program: Program, options: PrintOptions = {}): CertificatePrinter {
  const modules = new Set<string>();
  const print = (e: Expr, prefix = "  /\\ "): string => {
    const printed = printExpression(program, e, { ...options, prefix });
    invariant(printed.kind === "printed", "a certificate is made of printable expressions");
    for (const module of printed.modules) modules.add(module);
    return printed.text;
  };
  return { print, modules };
}
