import { builtinsOf } from "../../core/ir/builtins.ts";

const ofIntegers = ["Naturals", "Integers"].flatMap(builtinsOf);
const ofSequences = [...builtinsOf("Sequences"), "\\circ"];

/** Library modules for operators of the text. A spec that defines one of their names itself does without them. `taken`:
 *  what the spec defines; not what it has of library modules. */
export function neededModules(body: string, taken: ReadonlySet<string>): readonly string[] {
  const modules = [
    { name: "Integers", used: /\.\.|[<>]=? [0-9]|\(-[0-9]|\b(Int|Nat)\b/, defines: ofIntegers },
    { name: "Sequences", used: /\b(Len|Seq)\(/, defines: ofSequences },
    { name: "FiniteSets", used: /\bCardinality\(/, defines: builtinsOf("FiniteSets") },
    { name: "IOUtils", used: /\bIOEnv\b/, defines: ["IOEnv"] },
    { name: "TLC", used: /:>|@@/, defines: builtinsOf("TLC") },
  ];
  return modules
    .filter(({ used, defines }) => used.test(body) && !defines.some((name) => taken.has(name)))
    .map(({ name }) => name);
}

/** Returns the list after EXTENDS, without redundant modules. */
export const extendsList = (modules: readonly string[]): string =>
  [...new Set(modules)].filter((name) => name !== "Naturals" || !modules.includes("Integers")).join(", ");

/** Can the length of a sequence be written as `Len(q) >= 2`? */
export const hasLengths = (taken: ReadonlySet<string>): boolean =>
  ![...ofIntegers, ...ofSequences, ">="].some((name) => taken.has(name));
