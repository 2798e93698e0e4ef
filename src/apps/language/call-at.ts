import { lookup } from "../../frontend/lower/module-scope.ts";
import { docOf } from "./builtin-docs.ts";
import { describe } from "./describe.ts";
import type { View } from "./view.ts";
import { innermost } from "../../frontend/lower/symbol.ts";

/** The application of an operator that is being written. */
export interface Call {
  /** `Op(a, F(_))` */
  readonly usage: string;
  readonly parameters: readonly string[];
  /** Index of the argument at the cursor. */
  readonly active: number;
  readonly comment: string;
}

/** The maximum number of characters to scan before the cursor. */
const maxScanned = 1000;

/** Returns the innermost operator application around `offset`, or null if it applies no operator of the module. */
export function callAt(view: View, offset: number): Call | null {
  let depth = 0;
  let active = 0;
  for (let i = offset - 1; i >= Math.max(0, offset - maxScanned); i--) {
    const pair = view.text.slice(i - 1, i + 1);
    const char = pair === ">>" ? "}" : pair === "<<" ? "{" : view.text[i]; // count << >> like braces
    if (pair === ">>" || pair === "<<") i--;
    if (")]}".includes(char)) depth++;
    else if ("([{".includes(char) && depth > 0) depth--;
    else if (char === "," && depth === 0) active++;
    else if (char === "(") {
      const [name] = /\w+$/.exec(view.text.slice(Math.max(0, i - maxScanned), i)) ?? [];
      return name === undefined ? null : callOf(view, name, active);
    } else if ("[{".includes(char)) active = 0;
  }
  return null;
}

function callOf(view: View, name: string, active: number): Call | null {
  const found = lookup(view.scopes.rootScope(), name, Number.MAX_SAFE_INTEGER);
  if (found === null) return null;
  const symbol = innermost(found.symbol);
  const { comment = "" } = describe({ kind: "symbol", symbol }, view, null) ?? {};
  if (symbol.kind === "builtin") {
    const usage = docOf(symbol.name)?.[0] ?? "";
    const parameters = /^\w+\((.*)\)$/.exec(usage)?.[1].match(/\w+(?:\([^)]*\))?/g) ?? [];
    return { usage, parameters, active, comment };
  }
  if (symbol.kind !== "definition" || !("parameters" in symbol.node)) return null;
  const parameters = symbol.node.parameters.map(
    ({ name: { text }, arity }) => text + (arity === 0 ? "" : `(${Array(arity).fill("_").join(", ")})`),
  );
  return { usage: `${name}(${parameters.join(", ")})`, parameters, active, comment };
}
