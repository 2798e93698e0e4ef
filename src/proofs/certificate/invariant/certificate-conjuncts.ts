import { certificatePrinter } from "./certificate-printer.ts";
import type { Expr, Program } from "../../../core/ir/ir.ts";
import { invariant } from "../../../base/invariant.ts";
import type { Certificate } from "./certificate-module.ts";
import { extendsList, moduleEnd } from "./module-text.ts";

/** Matches `Name ==` on a line of its own, with the indented lines of its body. */
const definitionPattern = /^(\w+) ==\n(?: .*\n|\n(?= ))+\n?/gm;
const constantsLine = /^CONSTANTS .*\n\n/m;

/** Returns the certificate with only these conjuncts, and the definitions and constants that they need. `program` is
 *  the parsed certificate, so the conjuncts may use its definitions. */
export function withOnly(certificate: Certificate, program: Program, conjuncts: readonly Expr[]): Certificate {
  const { print, modules } = certificatePrinter(program);
  const body = [...conjuncts.map((conjunct) => print(conjunct)), moduleEnd, ""].join("\n");
  const head = headOf(certificate).replace(
    /^EXTENDS (.*)$/m,
    (_, list: string) => `EXTENDS ${extendsList([...list.split(", "), ...modules])}`,
  );
  const needed = head.replace(definitionPattern, (definition: string, name: string) =>
    isNamed(name, head.replace(definition, "") + body) ? definition : "",
  );
  const constants = certificate.constants.filter(({ name }) => isNamed(name, needed.replace(constantsLine, "") + body));
  const declaration = constants.length === 0 ? "" : `CONSTANTS ${constants.map(({ name }) => name).join(", ")}\n\n`;
  const text = `${needed.replace(constantsLine, () => declaration)}${body}`;
  return { ...certificate, text, constants, clauses: conjuncts.length };
}

const isNamed = (name: string, text: string): boolean => new RegExp(`\\b${name}\\b`).test(text);

/** Returns the certificate's text up to its conjuncts. */
function headOf({ text, invariant: name, property }: Certificate): string {
  const title = `\n${name} ==\n`;
  invariant(property === null && text.includes(title), "a certificate ends with its invariant");
  return text.slice(0, text.indexOf(title) + title.length);
}
