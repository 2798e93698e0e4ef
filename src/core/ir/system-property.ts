// TLC's `TLCGet("-Dname")` reads a system property of its Java machine.
import type { Program } from "./ir.ts";
import { perProgram } from "./per-program.ts";
import { reachable } from "./reachable.ts";

/** This property makes TLC compose actions. Both evaluators always do, so it is "true" here. */
const compositionKey = "-Dtlc2.tool.impl.Tool.cdot";

/** The properties that Java sets itself. */
const ofJava = /^-D(java|jdk|sun|os|user|file|path|line|native|std(in|out|err))\./;

/** Whether this key of TLCGet or TLCSet names a system property. */
export const isPropertyKey = (key: unknown): key is string => typeof key === "string" && key.startsWith("-D");

/** Returns the literal keys of all calls of the operator, and null for each computed one. */
export function keysOf({ definitions, assumptions }: Program, operator: "TLCGet" | "TLCSet"): readonly unknown[] {
  return [...definitions.map(({ body }) => body), ...assumptions.map(({ expr }) => expr)]
    .flatMap((root) => [...reachable(root)])
    .flatMap((e) => (e.kind === "builtin" && e.operator === operator ? [e.arguments[0]] : []))
    .map((key) => (key.kind === "literal" ? key.value : null));
}

const writtenKeys = perProgram((program) => new Set(keysOf(program, "TLCSet")));

/** Returns the value of `TLCGet(key)`: the property, or the key itself if it is not set, as in TLC. Returns undefined
 *  if the key names no property, if only Java knows the value, or if the spec may change it with TLCSet. */
export function systemProperty(program: Program, key: unknown): string | undefined {
  if (key === compositionKey) return "true";
  if (!isPropertyKey(key) || writtenKeys(program).has(key) || writtenKeys(program).has(null)) return undefined;
  return program.outside.properties?.get(key.slice(2)) ?? (ofJava.test(key) ? undefined : key);
}
