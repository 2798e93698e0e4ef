import { noSpan } from "../../base/span.ts";
import type { Config } from "../config/config.ts";
import { parseConfig } from "../config/parse-config.ts";
import { type ParsedConstant, readConstant } from "../config/parse-constant.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { printValue } from "../../core/value/index.ts";
import { type Given, type GivenEntry, placed } from "./given-expressions.ts";

/** A configuration with the constants of a request applied. */
export interface WithConstants {
  /** Its `file` is empty if there is no configuration file. */
  readonly config: Config | null;
  /** The constants as written. A value that a configuration cannot express, such as `1..3`, is an expression. */
  readonly given: Given;
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Applies constants such as `N = 3` or `N <- Three` to a configuration, replacing its entries of the same name. Raises
 * E303 to E317.
 */
export function withConstants(config: Config | null, texts: readonly string[]): WithConstants {
  const diagnostics: Diagnostic[] = [];
  const entries: GivenEntry[] = [];
  let result = config;
  // `start` is where an expression begins within the text; at first, no entry has one
  const written: Given = { file: "--const", entries: texts.map((text) => ({ text, start: text.length })) };
  for (const entry of placed(written)) {
    const { text, before } = entry;
    const read = readConstant(before + text, written.file);
    const [, head = "", name = "", value = ""] = /^(\s*((?:\w+!)*\w+)\s*=\s*)(\S[^]*)$/.exec(text) ?? [];
    // what does not parse as an entry of a configuration may still be `name = expression`
    const isExpression = read.constant === null && value !== "";
    entries.push(isExpression ? { text, start: head.length } : entry);
    const constant = isExpression ? replacementByExpression(name, value) : read.constant;
    if (constant === null) diagnostics.push(...read.diagnostics);
    else result = withConstant(result, constant);
  }
  return { config: result, given: { ...written, entries }, diagnostics };
}

/** Returns `name <- expression`. `withExpressions` later adds a definition whose name is the expression's text. */
function replacementByExpression(name: string, expression: string): ParsedConstant {
  const target = { text: expression, span: noSpan };
  return {
    kind: "replacement",
    replacement: { name: { text: name, span: noSpan }, module: null, target, span: noSpan },
  };
}

/** Adds an entry, and removes any earlier one for the same constant. Null stands for an empty configuration. */
function withConstant(config: Config | null, constant: ParsedConstant): Config {
  const { constants, replacements, ...others } = config ?? parseConfig("", "").config;
  const key = keyOf(constant.kind === "assignment" ? constant.assignment : constant.replacement);
  const kept = {
    constants: constants.filter((entry) => keyOf(entry) !== key),
    replacements: replacements.filter((entry) => keyOf(entry) !== key),
  };
  return constant.kind === "assignment"
    ? { ...others, ...kept, constants: [...kept.constants, constant.assignment] }
    : { ...others, ...kept, replacements: [...kept.replacements, constant.replacement] };
}

type Entry = Config["constants"][number] | Config["replacements"][number];

/** Identifies the constant that an entry sets. Each row of an operator's value table has its own key. */
function keyOf(entry: Entry): string {
  const row = "arguments" in entry && entry.arguments !== null ? entry.arguments.map(printValue) : null;
  return JSON.stringify([entry.module?.text ?? null, entry.name.text, row]);
}
