// Membership in a type is a formula about the parts of a value: `f \in [S -> Nat]` is `\A k \in DOMAIN f : 0 <= f[k]`.
// So a step that leaves a type has a precondition like any other, and no large set is enumerated.
import type { Argument, Expr, Program } from "../../../core/ir/ir.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { throughNames } from "../../../core/ir/through-names.ts";
import { makeSet } from "../../../core/value/index.ts";
import { and, not, or } from "./connectives.ts";
import { elementsOf } from "./evaluate.ts";
import { all, atMost, member } from "./formulas.ts";
import { boundBy, constant, constantOf, literalOf, type Node, plain, use, Variable } from "./node.ts";
import { substitute } from "./rewrite.ts";
import { apply, domain } from "./terms.ts";

const typeOperators: readonly string[] = ["Nat", "Int", "Seq", "SUBSET", "->"];

const mentionsType = reaches(
  (e) =>
    e.kind === "record-set" || e.kind === "product" || (e.kind === "builtin" && typeOperators.includes(e.operator)),
);

type Read = (e: Expr) => Node;

/** Translates `\in`, `\notin` or `\subseteq` with a type on its right; null for any other expression. */
export function membershipOfType(program: Program, e: Extract<Expr, { kind: "builtin" }>, read: Read): Node | null {
  const [left, right] = exprsAmong(e.arguments);
  if (!["\\in", "\\notin", "\\subseteq"].includes(e.operator) || !mentionsType(program, right)) return null;
  if (e.operator === "\\subseteq") return eachElement(read(left), (x) => inType(program, x, right, read));
  const found = inType(program, read(left), right, read);
  return e.operator === "\\in" ? found : not(found);
}

const exprsAmong = (args: readonly Argument[]): readonly Expr[] => args.filter((arg) => arg.kind !== "lambda");

function eachElement(set: Node, test: (element: Node) => Node): Node {
  const x = new Variable(set.op === "domain" ? "k" : "x");
  return all(x, set, test(use(x)));
}

function inType(program: Program, term: Node, written: Expr, read: Read): Node {
  const type = throughNames(program, written);
  const within = (part: Node, set: Expr): Node => inType(program, part, set, read);
  if (!mentionsType(program, type)) return member(term, read(written));
  if (type.kind === "product") return and(...type.factors.map((set, i) => within(apply(term, constant(i + 1)), set)));
  if (type.kind === "record-set") {
    const tests = type.fields.map(({ name, value }) => within(apply(term, constant(name)), value));
    const hasTag = type.fields.some(({ value }) => !mentionsType(program, value) && isSingleton(read(value)));
    const fields = constant(makeSet(type.fields.map(({ name }) => name)));
    return and(...(hasTag || term.op === "record" ? [] : [plain("=", plain("domain", term), fields)]), ...tests);
  }
  if (type.kind === "filter" || type.kind === "map") {
    const set = read(written);
    if (constantOf(set) !== undefined) return member(term, set);
    // the image of a large type has no formula of this kind, so a step that leaves it goes unexplained
    if (type.kind === "map") return constant(true);
    const x = boundBy(set);
    return and(within(term, type.binding.set), x === undefined ? constant(true) : substitute(set.parts[1], x, term));
  }
  if (type.kind !== "builtin") return member(term, read(written));
  const [a, b] = exprsAmong(type.arguments);
  switch (type.operator) {
    case "Nat":
      return atMost(constant(0), term);
    case "Int":
      return constant(true);
    case "\\union":
      return or(within(term, a), within(term, b));
    case "\\":
      return and(within(term, a), not(within(term, b)));
    case "SUBSET":
      return eachElement(term, (x) => within(x, a));
    case "Seq":
      return eachElement(domain(term), (k) => within(apply(term, k), a));
    case "->":
      return eachElement(read(a), (k) => within(apply(term, k), b));
    default:
      return member(term, read(written));
  }
}

const isSingleton = (set: Node): boolean => elementsOf(literalOf(set)).length === 1;
