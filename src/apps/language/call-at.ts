import { lookup } from "../../frontend/lower/module-scope.ts";
import { docOf } from "./builtin-docs.ts";
import { describe } from "./describe.ts";
import type { View } from "./view.ts";
import { innermost } from "../../frontend/lower/symbol.ts";

/** The operator application in which the cursor stands, for an editor's signature help. */
export interface Call {
  /** The operator with its parameters, as in `Op(a, F(_))`. */
  readonly usage: string;
  readonly parameters: readonly string[];
  /** Index of the argument at the cursor. */
  readonly active: number;
  readonly comment: string;
}

/** The maximum number of characters to scan before the cursor. */
const maxScanned = 1000;

/** Returns the innermost operator application around `offset`, or null if it applies no operator of the module. The
 *  text may not parse yet, so this scans backwards for an unclosed parenthesis, and counts the commas on the way. */
export function callAt(view: View, offset: number): Call | null {
  let depth = 0; // closing brackets whose opening bracket is still to come
  let commas = 0;
  for (let i = offset - 1; i >= Math.max(0, offset - maxScanned); i--) {
    const pair = view.text.slice(i - 1, i + 1);
    let char = view.text[i];
    if (pair === "<<" || pair === ">>") {
      char = pair === "<<" ? "{" : "}"; // tuple brackets nest like braces
      i--;
    }
    if (")]}".includes(char)) depth++;
    else if ("([{".includes(char) && depth > 0) depth--;
    else if (char === "," && depth === 0) commas++;
    else if (char === "(") {
      const [name] = /\w+$/.exec(view.text.slice(Math.max(0, i - maxScanned), i)) ?? [];
      return name === undefined ? null : callOf(view, name, commas);
    } else if ("[{".includes(char)) commas = 0; // those commas were inside an argument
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
    return { usage, parameters: parametersIn(usage), active, comment };
  }
  if (symbol.kind !== "definition" || !("parameters" in symbol.node)) return null;
  const parameters = symbol.node.parameters.map(
    ({ name: { text }, arity }) => text + (arity === 0 ? "" : `(${Array(arity).fill("_").join(", ")})`),
  );
  return { usage: `${name}(${parameters.join(", ")})`, parameters, active, comment };
}

/** Extracts `s` and `Test(_)` from `SelectSeq(s, Test(_))`. */
function parametersIn(usage: string): readonly string[] {
  const list = /^\w+\((.*)\)$/.exec(usage)?.[1];
  return list?.match(/\w+(?:\([^)]*\))?/g) ?? [];
}
