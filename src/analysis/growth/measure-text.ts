import type { BuiltinName } from "../../core/ir/builtins.ts";
import type { Program } from "../../core/ir/ir.ts";
import { printString, printValue } from "../../core/value/index.ts";
import { isUniform, type Location, type Measure, stepsTo } from "./measures.ts";

/** A measure in the language of the spec. */
export interface MeasureText {
  /** As in `Len(log[i])` or `i.term for i \in msgs`. */
  readonly expression: string;
  /** A TLA+ constraint without its last operand, as in `\A i \in DOMAIN log : Len(log[i]) <=`. Null if the values differ in
   *  kind, or if the root module lacks an operator. */
  readonly boundPrefix: string | null;
  /** For a Quint spec: the same constraint in Quint, around its last operand. */
  readonly quintBound?: { readonly before: string; readonly after: string };
}

/** Prints a measure in the scope of the root module. */
export function measureText({ variables, namespace }: Program, { location, kind }: Measure): MeasureText {
  const steps = stepsTo(location);
  const quantifiers: string[] = [];
  const ranges: string[] = [];
  const used = new Set(namespace.taken);
  let term = variables[location.variable].name;
  const skipPlaceholder = ({ modelValues }: Location): void => {
    for (const value of modelValues) quantifiers.push(`${term} = ${printValue(value)} \\/ `);
  };
  for (const { location: outer, selector } of steps) {
    skipPlaceholder(outer);
    if (typeof selector === "number" || selector.startsWith(".")) {
      const field = typeof selector === "number" ? selector : printString(selector.slice(1));
      const isOptional = outer.children.get(selector)?.visits !== outer.visits;
      if (isOptional) quantifiers.push(`${field} \\notin DOMAIN ${term} \\/ `);
      term += /^\.[a-z]\w*$/.test(String(selector)) ? selector : `[${field}]`;
      continue;
    }
    const name = takeName(used, selector === "entry" ? "i" : "e");
    const range = `${name} \\in ${selector === "member" ? term : `DOMAIN ${term}`}`;
    quantifiers.push(`\\A ${range} : `);
    if (selector !== "entry") ranges.push(range);
    term = selector === "entry" ? `${term}[${name}]` : name;
  }
  skipPlaceholder(location);
  const forms: Record<Measure["kind"], readonly [string, BuiltinName]> = {
    number: [term, "\\leq"],
    negative: [`0 - ${term}`, "-"],
    length: [`Len(${term})`, "Len"],
    size: [`Cardinality(${term})`, "Cardinality"],
    domain: [`Cardinality(DOMAIN ${term})`, "Cardinality"],
  };
  const [amount, operator] = forms[kind];
  const isInScope = [operator, "\\leq" as const].every((name) => namespace.library.get(name)?.access === "visible");
  const isDefined =
    steps.every((step) => isUniform(step.location)) &&
    isUniform(location) &&
    (kind !== "length" || location.kinds.size === 1);
  return {
    expression: (kind === "negative" ? term : amount) + (ranges.length === 0 ? "" : ` for ${ranges.join(", ")}`),
    boundPrefix: isInScope && isDefined ? `${quantifiers.join("")}${amount} <=` : null,
  };
}

function takeName(used: Set<string>, stem: string): string {
  let name = stem;
  for (let n = 2; used.has(name); n++) name = `${stem}${n}`;
  used.add(name);
  return name;
}
