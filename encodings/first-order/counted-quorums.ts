// Recognizes quorums that a spec defines by their cardinality, such as majorities. First-order logic cannot count, so
// the quorums become an uninterpreted sort. Their defining condition is kept as an arithmetic formula over `q`, the
// size of a quorum, `n`, the size of the whole set, and the open integers. `quorumAxioms` derives its facts from that.
import type { Argument, Expr } from "../../src/core/ir/ir.ts";
import { chosenFrom } from "./chosen-subsets.ts";
import { failures } from "./failures.ts";
import { type Formula, no } from "./formula.ts";
import { numeral } from "./integers.ts";
import { type LiftedSet, notEncodable } from "./lifted.ts";
import type { Lifter, FirstOrderScope } from "./lifter.ts";
import { setFromTests } from "./sets.ts";

/** An expression with its scope. */
export interface Closure {
  readonly body: Expr;
  readonly scope: FirstOrderScope;
}

/** Returns the SMT variable for a set's cardinality: `q` for a subset, `n` for the whole set, null for any other
 *  set. */
export type Naming = (set: Closure) => "q" | "n" | null;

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
  if (from === null || !lifter.hasOpenConstants || e.binding.variable.tuple !== null) return null;
  const { open } = lifter.vocabulary;
  const universe = open.universeOf(lifter.value(from, scope));
  if (universe === null) return null;
  const locals = new Map(scope.locals).set(e.binding.variable.id, { kind: "value", value: quorum });
  const counted: Closure[] = [];
  const naming: Naming = (set) => {
    const value = lifter.value(set.body, set.scope);
    counted.push(set);
    return value === quorum ? "q" : open.universeOf(value) === universe ? "n" : null;
  };
  const condition = cardinalityTerm(lifter, e.body, naming, { ...scope, locals });
  if (condition === null || isNumber(condition)) return null;
  // a universe may be the value of an expression that can fail, such as `f[x]` for a constant function
  if ([{ body: from, scope }, ...counted].some((set) => failures(lifter, set.body, set.scope) !== no)) return null;
  return open.quorums(universe, { kind: "counted", condition, span: e.span });
}

/** Whether the SMT-LIB text is an integer term, as opposed to a formula. */
const isNumber = (text: Formula | null): boolean => text !== null && /^(\d|[qn]$|c\d|\([-+*] |\(div )/.test(text);

/** Translates an expression over cardinalities and open integers to SMT-LIB, with the variables that `naming` gives;
 *  null if it has another form. Its evaluation can fail only in the sets that it counts. */
export function cardinalityTerm(lifter: Lifter, e: Argument, naming: Naming, scope: FirstOrderScope): Formula | null {
  if (e.kind === "lambda") return null;
  if (lifter.isFixed(e)) {
    const value = lifter.tryConstant(e);
    return typeof value === "number" ? numeral(value) : null;
  }
  const applyTo = (name: string, parts: readonly Argument[]): Formula | null => {
    const texts = parts.map((x) => cardinalityTerm(lifter, x, naming, scope));
    if (texts.includes(null) || texts.some((text) => isNumber(text) === connectives.includes(name))) return null;
    // \div rounds down, as `div` does for positive divisors
    if (name === "div" && !/^[1-9]/.test(texts[1] ?? "")) return null;
    return `(${name} ${texts.join(" ")})`;
  };
  switch (e.kind) {
    case "and":
    case "or":
      return applyTo(e.kind, e.items);
    case "variable": {
      const value = lifter.openInteger(e.variable);
      return value?.kind === "integer" ? value.term : null;
    }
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
      return naming({ body: a, scope });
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
