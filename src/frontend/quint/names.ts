import { isBuiltin } from "../../core/ir/builtins.ts";
import { isIdentifier } from "../../core/trace/identifier.ts";
import { configSectionNames } from "../config/parse-config.ts";
import { instances } from "./operators.ts";

/** Keywords of configurations, and names of TLA+ and of TLC's standard modules that are not among our built-in
 *  operators. */
const reserved = new Set([...configSectionNames, "TRUE", "FALSE", "Any", "JavaTime", "TLCEval"]);

/** Returns a TLA+ identifier that is not taken: `preferredName` if possible, else `preferredName` with a number. */
export function freshName(preferredName: string, isTaken: (name: string) => boolean): string {
  const word = preferredName.replaceAll(/\W+/g, "_");
  // the stem must stay an identifier when it gets a number
  const stem = isIdentifier(`${word}_2`) ? word : `q${word}`;
  const isFree = (name: string): boolean =>
    isIdentifier(name) && !isBuiltin(name) && !reserved.has(name) && !instances.has(name) && !isTaken(name);
  let name = stem;
  for (let i = 2; !isFree(name); i++) name = `${stem}_${i}`;
  return name;
}

/** Returns distinct identifiers for the names of a flat module. A name keeps as many of its qualifiers as it needs to
 *  differ from the others; one that is not qualified keeps its spelling where TLA+ allows it. `--const` names the
 *  `constants`, so they need to differ only from each other and from those. */
export function globalNames(names: readonly string[], constants: readonly string[]): Map<string, string> {
  /** Returns `c`, `b::c` and `a::b::c` for `a::b::c`. */
  const suffixesOf = (name: string): readonly string[] =>
    name.split("::").map((_, i, parts) => parts.slice(-1 - i).join("::"));
  const counts = new Map<string, number>();
  for (const suffix of names.flatMap(suffixesOf)) counts.set(suffix, (counts.get(suffix) ?? 0) + 1);
  const result = new Map<string, string>();
  const taken = new Set<string>();
  const unqualifiedFirst = names.toSorted((a, b) => Number(a.includes("::")) - Number(b.includes("::")));
  for (const name of unqualifiedFirst) {
    const isOnlyConstant = (suffix: string): boolean =>
      !names.includes(suffix) && constants.every((other) => suffixesOf(other).includes(suffix) === (other === name));
    const isDistinct = (suffix: string): boolean =>
      counts.get(suffix) === 1 || (constants.includes(name) && isOnlyConstant(suffix));
    const preferredName = suffixesOf(name).find(isDistinct) ?? name;
    const fresh = freshName(preferredName, (candidate) => taken.has(candidate));
    result.set(name, fresh);
    taken.add(fresh);
  }
  return result;
}
