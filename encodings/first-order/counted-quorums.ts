// Recognizes quorums that a spec defines by their cardinality, such as majorities. First-order logic cannot count, so
// the quorums become an uninterpreted sort. Their defining condition is kept as an arithmetic formula over `q`, the
// size of a quorum, and `n`, the size of the whole set. `Vocabulary.axioms` uses it to prove that quorums intersect.
import type { Argument, Expr } from "../../src/core/ir/ir.ts";
import { chosenFrom } from "./chosen-subsets.ts";
import { type Formula, not, yes } from "./formula.ts";
import type { FreeSet } from "./free-sets.ts";
import { type Lifted, type LiftedSet, notEncodable, setOf, within } from "./lifted.ts";
import type { Lifter, FirstOrderScope } from "./lifter.ts";
import { setFromTests } from "./sets.ts";

/** Returns the SMT variable for a set's cardinality: `q` for a subset, `n` for the whole set, null for any other
 *  set. */
type Naming = (set: Lifted) => "q" | "n" | null;

/** A placeholder for a subset of which only the cardinality is used. */
const quorum = setFromTests({
  has: () => notEncodable("the elements of a subset are needed"),
  some: () => notEncodable("the elements of a subset are needed"),
});

/** Encodes `{Q \in SUBSET Node : 2 * Cardinality(Q) > Cardinality(Node)}` as a sort of quorums; null for any other
 *  set. */
export function countedQuorums(
  lifter: Lifter,
  e: Extract<Expr, { kind: "filter" }>,
  scope: FirstOrderScope,
): LiftedSet | null {
  const from = chosenFrom(e);
  if (from === null) return null;
  const whole = lifter.value(from, scope);
  const parameterSet = lifter.openSet(whole);
  if (parameterSet === null) return null;
  const locals = new Map(scope.locals).set(e.binding.variable.id, { kind: "value", value: quorum });
  const naming: Naming = (v) => (v === quorum ? "q" : v === whole ? "n" : null);
  const condition = cardinalityTerm(lifter, e.body, naming, { ...scope, locals });
  return condition === null ? null : lifter.vocabulary.quorums(parameterSet.definition, { kind: "counted", condition });
}

/** The negation of each comparison. */
const opposite = { "<": "\\geq", "\\leq": ">", ">": "\\leq", "\\geq": "<" } as const;

/** Encodes `Cardinality(votes) * 2 > Cardinality(Node)` as membership of `votes` in the quorums with that condition.
 *  Returns null for any other comparison. */
export function isQuorum(
  lifter: Lifter,
  e: Extract<Expr, { kind: "builtin" }>,
  scope: FirstOrderScope,
): Formula | null {
  if (!(e.operator in opposite)) return null;
  const operator = e.operator as keyof typeof opposite;
  // `naming` also collects the sets that are counted
  const parameterSets = new Set<FreeSet>();
  const subsets: Lifted[] = [];
  const naming: Naming = (v) => {
    const whole = lifter.openSet(v);
    if (whole === null) subsets.push(v);
    else parameterSets.add(whole);
    return whole === null ? "q" : "n";
  };
  const isOnLeft = cardinalityTerm(lifter, e.arguments[0], naming, scope) !== null && subsets.length === 1;
  const condition = cardinalityTerm(lifter, e, naming, scope);
  // the comparison must count one subset once; on the left side, it has been translated twice by now
  if (condition === null || parameterSets.size !== 1 || subsets.length !== (isOnLeft ? 2 : 1)) return null;
  const [set] = subsets;
  const [{ definition }] = parameterSets;
  if (within(setOf(set), lifter.vocabulary.sized(definition)) !== yes) return null; // it may have other elements
  // only a lower bound on the size defines quorums; an upper bound is the negation of one
  const isLowerBound = isOnLeft === (operator === ">" || operator === "\\geq");
  if (!isLowerBound) {
    const negation = isQuorum(lifter, { ...e, operator: opposite[operator] }, scope);
    return negation === null ? null : not(negation);
  }
  return lifter.vocabulary.quorums(definition, { kind: "counted", condition }).has(set);
}

/** Whether the expression is a number computed from cardinalities, whose evaluation cannot fail. */
export function isFromCounts(lifter: Lifter, e: Expr, scope: FirstOrderScope): boolean {
  const naming: Naming = (value) => {
    setOf(value); // throws NotLifted for anything else
    return "q";
  };
  return isNumber(cardinalityTerm(lifter, e, naming, scope));
}

/** Whether the SMT-LIB text is an integer term, as opposed to a formula. */
const isNumber = (text: Formula | null): boolean => text !== null && /^(\d|[qn]$|\([-+*] |\(div )/.test(text);

/** Translates an expression over cardinalities to SMT-LIB, with the variables that `naming` gives; null if it has
 *  another form. */
function cardinalityTerm(lifter: Lifter, e: Argument, naming: Naming, scope: FirstOrderScope): Formula | null {
  if (e.kind === "lambda") return null;
  if (lifter.isFixed(e)) {
    const value = lifter.constant(e);
    return typeof value === "number" ? (value < 0 ? `(- ${-value})` : String(value)) : null;
  }
  const applyTo = (name: string, parts: readonly Argument[]): Formula | null => {
    const texts = parts.map((x) => cardinalityTerm(lifter, x, naming, scope));
    if (texts.includes(null) || (!connectives.includes(name) && !texts.every(isNumber))) return null;
    // \div rounds down, as `div` does for positive divisors
    if (name === "div" && !/^[1-9]/.test(texts[1] ?? "")) return null;
    return `(${name} ${texts.join(" ")})`;
  };
  switch (e.kind) {
    case "and":
    case "or":
      return applyTo(e.kind, e.items);
    case "apply":
      return cardinalityTerm(
        lifter,
        lifter.evaluator.program.definitions[e.definition].body,
        naming,
        lifter.applied(e, scope),
      );
    case "local":
    case "apply-local": {
      const expansion = lifter.expansion(e.id, e.kind === "local" ? [] : e.arguments, scope);
      return expansion === null ? null : cardinalityTerm(lifter, expansion.body, naming, expansion.scope);
    }
    case "builtin": {
      const [a] = e.arguments;
      if (e.operator !== "Cardinality" || a.kind === "lambda") {
        const name = smtOperators[e.operator];
        return name === undefined ? null : applyTo(name, e.arguments);
      }
      return naming(lifter.value(a, scope));
    }
    default:
      return null;
  }
}

const connectives: readonly string[] = ["and", "or", "not", "=>"];

/** The SMT-LIB names of the operators that a quorum condition may use. */
const smtOperators: Readonly<Partial<Record<string, string>>> = {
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
