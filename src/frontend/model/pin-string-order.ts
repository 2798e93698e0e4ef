import { noSpan as span } from "../../base/span.ts";
import type { Program } from "../../core/ir/ir.ts";
import { makeSet, printString } from "../../core/value/index.ts";
import { type Config, stringOrderEntry } from "../config/config.ts";
import { parseConfig } from "../config/parse-config.ts";
import { definitionBodies, orderedStrings } from "../value-flow/ordered-strings.ts";

const name = { text: stringOrderEntry, span };

/** Returns the configuration for a generated module, whose tokens would change the order of strings. Its first entry
 *  lists them, which fixes their order in TLC and in Talus. No module declares that constant, so it has no other effect. */
export function pinStringOrder(config: Config | null, program: Program): Config | null {
  const strings = orderedStrings(program, definitionBodies(program)) ?? [];
  if (strings.length < 2) return config;
  const { constants, ...rest } = config ?? parseConfig("", "").config;
  const written = `{${strings.map(printString).join(", ")}}`;
  const entry = { name, module: null, arguments: null, value: makeSet(strings), written, span };
  return { ...rest, constants: [entry, ...constants.filter((other) => other.name.text !== name.text)] };
}
