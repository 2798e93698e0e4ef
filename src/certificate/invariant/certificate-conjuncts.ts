import { invariant } from "../../base/invariant.ts";
import type { Certificate } from "./certificate-module.ts";
import { moduleEnd } from "./module-text.ts";

/** The certificate with more conjuncts, each on one line. */
export function withMore(certificate: Certificate, conjuncts: readonly string[]): Certificate {
  const { head, body } = partsOf(certificate);
  return {
    ...certificate,
    text: `${head}${body}${linesOf(conjuncts)}${rule}`,
    clauses: certificate.clauses + conjuncts.length,
  };
}

/** The certificate with these conjuncts alone, as they stand in its text, and with the definitions and constants that they
 *  need. */
export function withOnly(certificate: Certificate, conjuncts: readonly string[]): Certificate {
  const { head } = partsOf(certificate);
  const body = `${linesOf(conjuncts)}${rule}`;
  const needed = head.replace(/^(\w+) ==\n(?: .*\n|\n(?= ))+\n?/gm, (definition: string, name: string) =>
    isNamed(name, head.replace(definition, "") + body) ? definition : "",
  );
  const list = /^CONSTANTS .*\n\n/m;
  const constants = certificate.constants.filter(({ name }) => isNamed(name, needed.replace(list, "") + body));
  const line = constants.length === 0 ? "" : `CONSTANTS ${constants.map(({ name }) => name).join(", ")}\n\n`;
  const text = `${needed.replace(list, () => line)}${body}`;
  return { ...certificate, text, constants, clauses: conjuncts.length };
}

const isNamed = (name: string, text: string): boolean => new RegExp(`\\b${name}\\b`).test(text);

const rule = `${moduleEnd}\n`;

const linesOf = (conjuncts: readonly string[]): string => conjuncts.map((text) => `  /\\ ${text}\n`).join("");

/** The text up to the conjuncts, and these. */
function partsOf({ text, invariant: name, property }: Certificate): { readonly head: string; readonly body: string } {
  const title = `\n${name} ==\n`;
  const start = text.indexOf(title) + title.length;
  invariant(property === null && start >= title.length && text.endsWith(rule), "a certificate ends with its invariant");
  return { head: text.slice(0, start), body: text.slice(start, -rule.length) };
}
