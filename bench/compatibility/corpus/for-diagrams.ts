import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { Case } from "./case.ts";

/**
 * Turns a case of `explore` into cases of `check --engine diagrams`, whose traces need not be shortest ones. A model that
 * has properties and no error also runs without them. The diagrams ignore VIEW and SYMMETRY, so such a model has no
 * known count.
 */
export function forDiagrams(one: Case): readonly Case[] {
  const at = one.options.indexOf("--config");
  const path = resolve(one.directory, at < 0 ? one.spec.replace(/tla$/, "cfg") : one.options[at + 1]);
  const config = existsSync(path) ? readFileSync(path, "utf8").replaceAll(/\\\*.*|\(\*[^]*?\*\)/g, "") : "";
  const { counts, codes, why } = one.expected;
  const whole: Case = {
    ...one,
    id: one.id.replace("explore", "diagrams"),
    command: "check",
    options: ["--engine", "diagrams", ...one.options],
    expected: { codes, why, depth: null, counts: /\b(VIEW|SYMMETRY)\b/.test(config) ? undefined : counts },
  };
  if (!/\bPROPERT(Y|IES)\b/.test(config) || codes.join() !== "0") return [whole];
  return [whole, { ...whole, id: `${whole.id} without properties`, options: [...whole.options, "--temporal=TRUE"] }];
}
