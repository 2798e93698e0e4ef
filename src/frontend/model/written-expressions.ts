import type { Config } from "../config/config.ts";
import type { Name } from "../syntax/tree.ts";
import { withLocalNames } from "./local-names.ts";
import type { Model } from "./model.ts";
import { takenNames } from "./taken-names.ts";

/** How the expressions of a request stand in files: a module that extends the root module defines them, and its
 *  configuration names them. */
export interface WrittenExpressions {
  /** Lines of the definitions, after those of `withLocalNames`. */
  readonly definitions: readonly string[];
  /** The name of an expression; any other text as it is. */
  readonly nameOf: (text: string) => string;
  /** The configuration of the model, with the names of expressions. */
  readonly config: Config | null;
}

export function writtenExpressions(model: Model): WrittenExpressions {
  const { expressions } = model;
  const { lines, config } = withLocalNames(model);
  const taken = new Set(takenNames(model));
  const names = new Map<string, string>();
  let number = 0;
  for (const text of expressions) {
    do number++;
    while (taken.has(`Expression${number}`));
    names.set(text, `Expression${number}`);
  }
  const nameOf = (text: string): string => names.get(text) ?? text;
  const named = (name: Name): Name => ({ ...name, text: nameOf(name.text) });
  return {
    definitions: [
      ...lines,
      ...[...names].flatMap(([text, name]) => [`${name} ==`, ...text.split("\n").map((line) => `  ${line}`)]),
    ],
    nameOf,
    config:
      config === null
        ? null
        : { ...config, replacements: config.replacements.map((r) => ({ ...r, target: named(r.target) })) },
  };
}
