import type { Config } from "../config/config.ts";
import { parseConfig } from "../config/parse-config.ts";
import { type Given, placed } from "./given-expressions.ts";

/** Adds names and expressions to the CONSTRAINTS of a configuration. Null stands for an empty configuration. */
export function withConstraints(config: Config | null, given: Given): Config | null {
  if (given.entries.length === 0) return config;
  const base = config ?? parseConfig("", "").config;
  const constraints = [...base.constraints];
  for (const { text, before } of placed(given)) {
    const span = { file: given.file, start: before.length, end: before.length + text.length };
    if (!constraints.some((known) => known.text === text)) constraints.push({ text, span });
  }
  return { ...base, constraints };
}
