import type { Argument, Expr } from "../../core/ir/ir.ts";
import { chosenFrom } from "./chosen-subsets.ts";
import { type Formula, not, yes } from "./formula.ts";
import type { FreeSet } from "./free-sets.ts";
import { type Lifted, type LiftedSet, noCode, setOf, within } from "./lifted.ts";
import type { Lifter, Scope } from "./lifter.ts";
import { described } from "./sets.ts";

/** What the number of elements of a set is called in a condition; null: it has no name there. */
type Naming = (set: Lifted) => "q" | "n" | null;

/** Stands for a subset of which only the number of elements is asked. */
const quorum = described({
  has: () => noCode("the elements of a subset are needed"),
  some: () => noCode("the elements of a subset are needed"),
});

/** `{Q \in SUBSET Node : 2 * Cardinality(Q) > Cardinality(Node)}`; null for any other set. */
export function countedQuorums(lifter: Lifter, e: Extract<Expr, { kind: "filter" }>, scope: Scope): LiftedSet | null {
  const from = chosenFrom(e);
  if (from === null) return null;
  const whole = lifter.value(from, scope);
  const of = lifter.openSet(whole);
  if (of === null) return null;
  const locals = new Map(scope.locals).set(e.binding.variable.id, { kind: "value", value: quorum });
  const naming: Naming = (v) => (v === quorum ? "q" : v === whole ? "n" : null);
  const condition = textOf(lifter, e.body, naming, { ...scope, locals });
  return condition === null ? null : lifter.vocabulary.quorums(of.name, { kind: "counted", condition });
}

/** `Cardinality(votes) * 2 > Cardinality(Node)`: whether the set is one of all with so many elements. Null for anything
 *  else. */
export function isQuorum(lifter: Lifter, e: Extract<Expr, { kind: "builtin" }>, scope: Scope): Formula | null {
  const opposite = { "<": "\\geq", "\\leq": ">", ">": "\\leq", "\\geq": "<" } as const;
  if (!(e.operator in opposite)) return null;
  const operator = e.operator as keyof typeof opposite;
  const wholes = new Set<FreeSet>();
  const sets: Lifted[] = [];
  const naming: Naming = (v) => {
    const whole = lifter.openSet(v);
    if (whole === null) sets.push(v);
    else wholes.add(whole);
    return whole === null ? "q" : "n";
  };
  const isOnLeft = textOf(lifter, e.arguments[0], naming, scope) !== null && sets.length === 1;
  const condition = textOf(lifter, e, naming, scope);
  const [[set], [whole]] = [sets, [...wholes]];
  if (condition === null || wholes.size !== 1 || sets.length !== (isOnLeft ? 2 : 1)) return null;
  const { name } = whole;
  if (within(setOf(set), lifter.vocabulary.sized(name)) !== yes) return null; // it may have other elements
  const isMore = isOnLeft === (operator === ">" || operator === "\\geq");
  if (!isMore) {
    const more = isQuorum(lifter, { ...e, operator: opposite[operator] }, scope);
    return more === null ? null : not(more);
  }
  return lifter.vocabulary.quorums(name, { kind: "counted", condition }).has(set);
}

/** Is this a number that is computed from numbers of elements? That cannot fail. */
export function isFromCounts(lifter: Lifter, e: Expr, scope: Scope): boolean {
  const naming: Naming = (value) => {
    setOf(value); // throws NotLifted for anything else
    return "q";
  };
  return isNumber(textOf(lifter, e, naming, scope));
}

/** Is the text that of a number, and not of a condition? */
const isNumber = (text: Formula | null): boolean => text !== null && /^(\d|[qn]$|\([-+*] |\(div )/.test(text);

/** The text of an expression about numbers of elements: `q` of a subset, and `n` of the whole set. */
function textOf(lifter: Lifter, e: Argument, naming: Naming, scope: Scope): Formula | null {
  if (e.kind === "lambda") return null;
  if (lifter.isFixed(e)) {
    const value = lifter.constant(e);
    return typeof value === "number" ? (value < 0 ? `(- ${-value})` : String(value)) : null;
  }
  const joined = (name: string, parts: readonly Argument[]): Formula | null => {
    const texts = parts.map((x) => textOf(lifter, x, naming, scope));
    if (texts.includes(null) || (!logical.includes(name) && !texts.every(isNumber))) return null;
    // \div rounds down, as `div` does for positive divisors
    return name === "div" && !/^[1-9]/.test(texts[1] ?? "") ? null : `(${name} ${texts.join(" ")})`;
  };
  switch (e.kind) {
    case "and":
    case "or":
      return joined(e.kind, e.items);
    case "apply":
      return textOf(lifter, lifter.evaluator.program.definitions[e.definition].body, naming, lifter.applied(e, scope));
    case "local":
    case "apply-local": {
      const expansion = lifter.expansion(e.id, e.kind === "local" ? [] : e.arguments, scope);
      return expansion === null ? null : textOf(lifter, expansion.body, naming, expansion.scope);
    }
    case "builtin": {
      const [a] = e.arguments;
      if (e.operator !== "Cardinality" || a.kind === "lambda") {
        const name = arithmetic[e.operator];
        return name === undefined ? null : joined(name, e.arguments);
      }
      return naming(lifter.value(a, scope));
    }
    default:
      return null;
  }
}

const logical: readonly string[] = ["and", "or", "not", "=>"];

const arithmetic: Readonly<Partial<Record<string, string>>> = {
  "+": "+",
  "-": "-",
  "*": "*",
  "\\div": "div",
  "<": "<",
  ">": ">",
  "\\leq": "<=",
  "\\geq": ">=",
  "=": "=",
  "~": "not",
  "=>": "=>",
};
