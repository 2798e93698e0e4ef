// Derives the type of a variable from the conjuncts of a candidate invariant, called facts, if none of them has the
// plain form `x \in S`.
import type { Span } from "../../base/span.ts";
import { bind, call, field, literal, local, select } from "../../core/ir/build.ts";
import { freeLocals } from "../../core/ir/free-locals.ts";
import type { Binding, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { sameExpression } from "../../core/ir/same-expression.ts";
import { localLimit } from "../../core/ir/shift-locals.ts";
import { makeSet } from "../../core/value/index.ts";
import { substitute } from "../../core/ir/substitute.ts";
import { throughNames } from "../../core/ir/through-names.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { levelOf } from "../../frontend/lower/levels.ts";

/** Returns the conjuncts of a formula, through LET and through definitions with parameters. */
export function factsIn(program: Program, e: Expr): readonly Expr[] {
  if (e.kind === "and") return e.items.flatMap((item) => factsIn(program, item));
  if (e.kind === "let" && e.definitions.every((d) => d.parameters.length === 0 && !d.recursive))
    return factsIn(
      program,
      e.definitions.reduceRight((body, d) => substitute(body, new Map([[d.id, d.body]])), e.body),
    );
  const inner = expanded(program, e);
  return inner === e ? [e] : factsIn(program, inner);
}

/** Inlines an application of a non-recursive definition. Returns any other expression unchanged. */
function expanded(program: Program, e: Expr): Expr {
  if (e.kind !== "apply") return e;
  const { parameters, body, recursive } = program.definitions[e.definition];
  const values = e.arguments.filter((argument) => argument.kind !== "lambda");
  if (recursive || values.length < parameters.length || parameters.some(({ arity }) => arity > 0)) return e;
  return substitute(body, new Map(parameters.map(({ id }, i) => [id, values[i]])));
}

/** Returns a set that contains `subject` whenever all facts hold, or null if none follows from their syntax. It
 *  recognizes `\in`, `\subseteq`, a \A over the elements, and `DOMAIN` together with a \A over the values. */
export function impliedType(program: Program, subject: Expr, facts: readonly Expr[]): Expr | null {
  const { span } = subject;
  const [set] = rightSides(program, "\\in", subject, facts).filter(isClosed);
  if (set !== undefined) return set;
  const elements = elementType(program, subject, facts);
  if (elements !== null) return { ...call("SUBSET", elements), span };
  const domain = domainOf(program, subject, facts);
  if (domain === null) return partialType(program, subject, facts);
  const range = typeOfAll(program, [domain, call("DOMAIN", subject)], facts, (key) => select(subject, key));
  if (range !== null) return { ...call("->", domain, range), span };
  const keys = throughNames(program, domain);
  if (keys.kind !== "set") return null;
  const fields = keys.elements.flatMap((key) => {
    if (key.kind !== "literal" || typeof key.value !== "string") return [];
    const value = impliedType(program, field(subject, key.value), facts);
    return value === null ? [] : [{ name: key.value, value }];
  });
  const count = new Set(fields.map(({ name }) => name)).size;
  return count > 0 && count === keys.elements.length ? { kind: "record-set", fields, span } : null;
}

const isClosed = (e: Expr): boolean => freeLocals(e).size === 0;

function elementType(program: Program, set: Expr, facts: readonly Expr[]): Expr | null {
  return rightSides(program, "\\subseteq", set, facts).find(isClosed) ?? typeOfAll(program, [set], facts, (e) => e);
}

/** Returns `UNION {[d -> T] : d \in SUBSET S}` for a bag, or another function whose domain varies within S. */
function partialType(program: Program, subject: Expr, facts: readonly Expr[]): Expr | null {
  const domains = [call("DOMAIN", subject), call("BagToSet", subject)];
  const [keys] = domains.flatMap((domain) => elementType(program, domain, facts) ?? []);
  if (keys === undefined) return null;
  const isBag = facts.some((fact) => isSame(program, call("IsABag", subject), fact));
  const positive = call("\\", call("Nat"), literal(makeSet([0])));
  const range = typeOfAll(program, domains, facts, (key) => select(subject, key)) ?? (isBag ? positive : null);
  return range && partialFunctions(program, keys, range, subject.span);
}

function partialFunctions(program: Program, keys: Expr, range: Expr, span: Span): Expr {
  const variable = { id: localLimit(program, [keys, range]) as LocalId, name: "d", tuple: null }; // an unused id
  const sets = bind("map", [{ variable, set: call("SUBSET", keys) }], call("->", local(variable), range));
  return { kind: "builtin", operator: "UNION", arguments: [sets], isLazy: true, span };
}

/** Returns the set of constants that `subject` equals in the branches of a disjunction among the facts, or null. */
export function listedValues(program: Program, subject: Expr, facts: readonly Expr[]): Expr | null {
  const isConstant = (e: Expr): boolean => freeLocals(e).size === 0 && levelOf(program, e) === 0;
  const valuesIn = (known: readonly Expr[]): readonly Expr[] | null => {
    const value = rightSides(program, "=", subject, known).find(isConstant);
    if (value !== undefined) return [value];
    for (const fact of known) {
      if (fact.kind !== "or") continue;
      const branches = fact.items.map((item) => valuesIn(factsIn(program, item)));
      if (!branches.includes(null)) return branches.flatMap((values) => values ?? []);
    }
    return null;
  };
  const elements = valuesIn(facts);
  return elements && { kind: "set", elements, span: subject.span };
}

/** Returns S from a fact `DOMAIN subject = S`, if S has no free locals. */
export function domainOf(program: Program, subject: Expr, facts: readonly Expr[]): Expr | null {
  return rightSides(program, "=", call("DOMAIN", subject), facts).find((e) => freeLocals(e).size === 0) ?? null;
}

/** Returns the type of `part(k)` that follows from facts of the form `\A k \in S : ...`, where S is one of `sets`. */
function typeOfAll(
  program: Program,
  sets: readonly Expr[],
  facts: readonly Expr[],
  part: (key: Expr) => Expr,
): Expr | null {
  const quantified = facts.flatMap((fact) => {
    if (fact.kind !== "forall") return [];
    const [{ variable, set }, ...others] = fact.bindings;
    if (!sets.some((candidate) => isSame(program, candidate, set))) return [];
    const body = others.length === 0 ? factsIn(program, fact.body) : [{ ...fact, bindings: others }];
    return [{ variable, body }];
  });
  if (quantified.length === 0) return null;
  const key = local(quantified[0].variable);
  const aboutKey = quantified.flatMap(({ variable, body }) =>
    body.map((fact) => substitute(fact, new Map([[variable.id, key]]))),
  );
  const [dependent] = rightSides(program, "\\in", part(key), aboutKey);
  const binding = { variable: quantified[0].variable, set: sets[0] };
  return impliedType(program, part(key), aboutKey) ?? (dependent ? widened(program, dependent, binding) : null);
}

/** Returns a closed superset of a type that depends on the key of a binding; null if it depends on other locals. Rows
 *  `[Node \ {n} -> Nat]` become the partial functions from Node. */
function widened(program: Program, written: Expr, key: Binding): Expr | null {
  if (isClosed(written)) return written;
  const type = expanded(program, written);
  if (type !== written) return widened(program, type, key);
  if (type.kind === "filter") return widened(program, type.binding.set, key);
  const parts =
    type.kind === "builtin" ? type.arguments.map((x) => (x.kind === "lambda" ? null : widened(program, x, key))) : [];
  const [first = null, second = null] = parts;
  if (type.kind === "builtin" && first !== null) {
    if (type.operator === "\\" || type.operator === "\\intersect") return first;
    if (type.operator === "SUBSET" || type.operator === "Seq") return { ...type, arguments: [first] };
    if (type.operator === "\\union" && second !== null) return { ...type, arguments: [first, second] };
    if (type.operator === "->" && second !== null)
      return type.arguments[0] === first
        ? { ...type, arguments: [first, second] }
        : partialFunctions(program, first, second, type.span);
  }
  const all = { ...call("UNION", bind("map", [key], type)), span: type.span };
  return isClosed(all) && levelOf(program, all) === 0 ? all : null;
}

/** Returns each `e` for which `left operator e` is a fact. For `=`, it looks at both sides. */
function rightSides(program: Program, operator: string, left: Expr, facts: readonly Expr[]): readonly Expr[] {
  return facts.flatMap((fact) => {
    if (fact.kind !== "builtin" || fact.operator !== operator) return [];
    const [a, b] = fact.arguments;
    if (a.kind === "lambda" || b.kind === "lambda") return [];
    if (isSame(program, a, left)) return [b];
    return operator === "=" && isSame(program, b, left) ? [a] : [];
  });
}

/** Whether two expressions are equal after resolving names that stand for variables, such as those of an INSTANCE. */
function isSame(program: Program, a: Expr, b: Expr): boolean {
  const withVariablesResolved = (e: Expr): Expr => {
    const named = throughNames(program, e);
    if (named.kind === "variable") return named;
    const mapped = mapParts(e, withVariablesResolved);
    return mapped.kind === "select" ? select(mapped.function, mapped.argument) : mapped;
  };
  return sameExpression(
    withVariablesResolved(a),
    withVariablesResolved(b),
    new Map([...freeLocals(a).keys()].map((id) => [id, id])),
  );
}
