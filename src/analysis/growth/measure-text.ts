import type { BuiltinName } from "../../core/ir/builtins.ts";
import type { Program } from "../../core/ir/ir.ts";
import { printString } from "../../core/value/index.ts";
import { type Location, type Measure, stepsTo } from "./measures.ts";

/** A measure in TLA+. */
export interface MeasureText {
  /** As in `Len(log[i])` or `i.term for i \in msgs`. */
  readonly expression: string;
  /** A constraint without its last operand, as in `\A i \in DOMAIN log : Len(log[i]) <=`. Null if the values differ in
   *  kind, or if the root module lacks an operator. */
  readonly boundPrefix: string | null;
}

/** Prints a measure in the scope of the root module. */
export function measureText({ variables, namespace }: Program, { location, kind }: Measure): MeasureText {
  const steps = stepsTo(location);
  const quantifiers: string[] = [];
  const ranges: string[] = [];
  const used = new Set(namespace.taken);
  let term = variables[location.variable].name;
  for (const { location: outer, selector } of steps) {
    if (selector.startsWith(".")) {
      const field = printString(selector.slice(1));
      const isOptional = outer.children.get(selector)?.visits !== outer.visits;
      if (isOptional) quantifiers.push(`${field} \\notin DOMAIN ${term} \\/ `);
      term += /^\.[a-z]\w*$/.test(selector) ? selector : `[${field}]`;
      continue;
    }
    const name = takeName(used, selector === "entry" ? "i" : "e");
    const range = `${name} \\in ${selector === "member" ? term : `DOMAIN ${term}`}`;
    quantifiers.push(`\\A ${range} : `);
    if (selector !== "entry") ranges.push(range);
    term = selector === "entry" ? `${term}[${name}]` : name;
  }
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
    (kind === "length" ? location.kinds.size === 1 : isUniform(location));
  return {
    expression: (kind === "negative" ? term : amount) + (ranges.length === 0 ? "" : ` for ${ranges.join(", ")}`),
    boundPrefix: isInScope && isDefined ? `${quantifiers.join("")}${amount} <=` : null,
  };
}

const isUniform = ({ kinds }: Location): boolean =>
  kinds.size === 1 || [...kinds].every((kind) => ["tuple", "record", "function"].includes(kind));

function takeName(used: Set<string>, stem: string): string {
  let name = stem;
  for (let n = 2; used.has(name); n++) name = `${stem}${n}`;
  used.add(name);
  return name;
}
