import { noSpan as span } from "../../base/span.ts";
import type { DefId } from "../../core/ir/ir.ts";
import { isIdentifier } from "../../core/trace/identifier.ts";
import type { Config } from "../config/config.ts";
import type { Lowered } from "../lower/lowered.ts";
import { type PrintedDefinitions, printDefinitions } from "../print/index.ts";
import type { Name } from "../syntax/tree.ts";
import { isLocalName, usedLocalNames, withLocalOverrides } from "./local-names.ts";
import type { Model } from "./model.ts";
import { pinStringOrder } from "./pin-string-order.ts";

/**
 * A generated module that extends the spec, such as a certificate, must pose the same problem. But it cannot see the
 * expressions given on the command line or the spec's LOCAL names. These are the definitions that it needs instead,
 * with a configuration that names them.
 */
export interface WrittenExpressions {
  /** Lines of the definitions. */
  readonly definitions: readonly string[];
  /** The names that they define. */
  readonly names: readonly string[];
  /** Returns the defined name for an expression or for a path into a LOCAL instance; any other text is unchanged. */
  readonly nameOf: (text: string) => string;
  /** The configuration of the model, with those names and with its order of strings. */
  readonly config: Config | null;
}

const cache = new WeakMap<Model, WrittenExpressions>();

/**
 * Returns the definitions for a model. A caller that relies on their meaning must check it with `problemDifference`.
 */
export function writtenExpressions(model: Model): WrittenExpressions {
  const written = cache.get(model) ?? build(model);
  cache.set(model, written);
  return written;
}

/** Returns the names that a module with the `writtenExpressions` of a model must not define. */
export function takenNames(model: Model): readonly string[] {
  // an expression may bind the name of a model value, which such a module would otherwise declare
  const words = new Set(model.expressions.join(" ").match(/\w+/g));
  const bound = model.lowered?.program.modelValues.filter((name) => words.has(name)) ?? [];
  return [...ownNames(model), ...writtenExpressions(model).names, ...bound];
}

/**
 * The names of the spec, and those that only its configuration has. An entry for an undeclared name has no effect on
 * the spec, but would override a new definition.
 */
function ownNames({ lowered, config }: Model): readonly string[] {
  if (lowered === null) return [];
  // a certificate declares the model value of an entry `v = v` under that name
  const assigned = (config?.constants ?? []).filter(
    ({ name, value }) => typeof value !== "object" || value.kind !== "model" || value.name !== name.text,
  );
  const configured = [...assigned, ...(config?.replacements ?? [])]
    .filter(({ name, module }) => module === null && !lowered.localNames.has(name.text)) // see `withLocalOverrides`
    .map(({ name }) => name.text);
  return [...lowered.names, ...lowered.program.variables.map((v) => v.name), ...configured];
}

function build(model: Model): WrittenExpressions {
  const { expressions, lowered, config } = model;
  const taken = new Set(ownNames(model));
  const locals = usedLocalNames(model);
  const names = numberedNames([...expressions, ...locals.filter((name) => !isIdentifier(name))], taken);
  const nameOf = (text: string): string => names.get(text) ?? text;
  // an expression keeps its text unless it may mention a LOCAL name; then it is printed from the IR
  const hasLocalNames = lowered !== null && lowered.localNames.size > 0;
  const visibleNames = [...taken].filter((name) => !isLocalName(model, name));
  const printed = hasLocalNames ? printAll(lowered, [...expressions, ...locals], nameOf, visibleNames) : null;
  const quoted = expressions.flatMap((text) => [`${nameOf(text)} ==`, ...text.split("\n").map((line) => `  ${line}`)]);
  const renamed = config && withNewNames(withLocalOverrides(model, config), nameOf, printed?.constants ?? []);
  return {
    definitions: printed?.lines ?? quoted,
    names: printed?.names ?? expressions.map(nameOf),
    nameOf,
    config: lowered === null ? renamed : pinStringOrder(renamed, lowered.program),
  };
}

/** Names the distinct texts `Expression1`, `Expression2` and so on, skipping the names in `taken`. */
function numberedNames(texts: readonly string[], taken: ReadonlySet<string>): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  let number = 0;
  for (const text of new Set(texts)) {
    do number++;
    while (taken.has(`Expression${number}`));
    names.set(text, `Expression${number}`);
  }
  return names;
}

/** Prints the definitions of `texts`. Null if one is unprintable; a module that needs it then has an error. */
function printAll(
  { program, find, localNames }: Lowered,
  texts: readonly string[],
  nameOf: WrittenExpressions["nameOf"],
  taken: readonly string[],
): PrintedDefinitions | null {
  const wanted = new Map<string, DefId>();
  for (const text of texts) {
    const definition = find(text);
    if (definition !== null) wanted.set(nameOf(text), definition.id);
  }
  const visible = new Set([...program.namespace.taken].filter((name) => !localNames.has(name)));
  const printed = printDefinitions(
    { ...program, namespace: { ...program.namespace, taken: visible } },
    wanted,
    new Set(taken),
  );
  return printed.kind === "printed" ? printed : null;
}

/** Renames the formulas of a configuration, and adds the constants that the printed definitions need. */
function withNewNames(
  config: Config,
  nameOf: WrittenExpressions["nameOf"],
  added: PrintedDefinitions["constants"],
): Config {
  const named = (name: Name): Name => ({ ...name, text: nameOf(name.text) });
  const isAssigned = (text: string): boolean => config.constants.some((c) => c.module === null && c.name.text === text);
  const assignments = added
    .filter(({ name }) => !isAssigned(name))
    .map(({ name, value }) => ({ name: { text: name, span }, module: null, arguments: null, value, span }));
  return {
    ...config,
    constants: [...config.constants, ...assignments],
    replacements: config.replacements.map((r) => ({ ...r, target: named(r.target) })),
    specification: config.specification && named(config.specification),
    init: config.init && named(config.init),
    next: config.next && named(config.next),
    invariants: config.invariants.map(named),
    properties: config.properties.map(named),
    constraints: config.constraints.map(named),
    actionConstraints: config.actionConstraints.map(named),
  };
}
