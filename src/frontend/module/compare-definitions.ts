// Decides whether the TLA+ translation in a PlusCal file still matches its algorithm, by comparing it with a fresh
// translation. Versions of the translator differ in harmless ways, which a normal form removes.
import type { ExprNode, Unit } from "../syntax/tree.ts";

/** How the translation in a file compares with a fresh translation of its algorithm. */
export interface Comparison {
  /** Definitions with the same syntax tree in both, up to the form of UNCHANGED and the positions in assertion
   *  messages. */
  readonly alike: ReadonlySet<string>;
  /** The definitions and declarations that only one of them has, or that have another meaning. */
  readonly different: readonly string[];
  /** Whether nothing differs, not even in what is printed. */
  readonly isExact: boolean;
}

/** Compares syntax trees, so layout and parentheses count exactly where they change the parse. Any difference counts
 *  unless `normalForm` lists it as an equivalence. */
export function compareDefinitions(fresh: readonly Unit[], written: readonly Unit[]): Comparison {
  const freshDefinitions = definitionsOf(fresh);
  const writtenDefinitions = definitionsOf(written);
  const same = (name: string, ignored: Ignored): boolean =>
    normalForm(name, freshDefinitions, ignored) === normalForm(name, writtenDefinitions, ignored);
  const names = [...new Set([...freshDefinitions.keys(), ...writtenDefinitions.keys()])];
  const alike = new Set(names.filter((name) => same(name, "nothing")));
  // older translators omit these; Terminating is compared as a part of Next
  const omitted = (name: string): boolean =>
    (name === "Terminating" || name === "Termination") && !writtenDefinitions.has(name);
  const inexact = names.filter((name) => !alike.has(name) && !omitted(name) && !same(name, "versions"));
  const different = inexact.filter((name) => !same(name, "versions and output"));
  return { alike, different, isExact: inexact.length === 0 };
}

/** The differences that a normal form removes, besides layout. */
type Ignored = "nothing" | "versions" | "versions and output";

/** Indexes units by the names that they define or declare, and a unit without a name by its keyword. A repeated name
 *  gets a number. */
function definitionsOf(units: readonly Unit[]): ReadonlyMap<string, Unit> {
  const byName = new Map<string, Unit>();
  const add = (name: string, unit: Unit): void => {
    let key = name;
    for (let count = 2; byName.has(key); count++) key = `${name} (${count})`;
    byName.set(key, unit);
  };
  for (const unit of units) {
    if (unit.kind === "variables")
      for (const name of unit.names) add(`VARIABLE ${name.text}`, { ...unit, names: [name] });
    else add(("name" in unit ? unit.name?.text : null) ?? unit.kind.toUpperCase(), unit);
  }
  return byName;
}

/** The message of an `assert`, whose position changes with the layout. */
const assertionMessage =
  /^Failure of assertion at line \d+, column \d+(?: of macro called at line \d+, column \d+)*\.$/;

/** Translator versions write the conjuncts, disjuncts or elements of these in different orders. */
const unordered: ReadonlySet<string> = new Set(["Init", "Next", "Spec", "vars"]);

/** A definition as text, without spans and with junctions flattened. Versions differ in the order in `unordered`
 *  definitions, in whether Terminating is inlined, and in a CASE for a single process. Output is a conjunct that only prints, or an assertion's text. */
function normalForm(name: string, definitions: ReadonlyMap<string, Unit>, ignored: Ignored): string {
  const acrossVersions = ignored !== "nothing";
  const withoutOutput = ignored === "versions and output";
  const terminating = definitions.get("Terminating");
  const sorted = (texts: readonly string[]): readonly string[] =>
    acrossVersions && unordered.has(name) ? texts.toSorted() : texts;
  /** Returns the conjuncts or disjuncts of `e`, flattened. */
  const itemsOf = (e: ExprNode, operator: "and" | "or"): readonly ExprNode[] => {
    if (e.kind === "junction" && (e.operator === operator || e.items.length === 1))
      return e.items.flatMap((item) => itemsOf(item, operator));
    if (!acrossVersions) return [e];
    if (withoutOutput && operator === "and" && calledName(e) === "PrintT") return [];
    return name === "Next" && calledName(e) === "Terminating" && terminating?.kind === "operator"
      ? [terminating.body]
      : [e];
  };
  /** Prints a junction. Conjuncts that keep variables become one sorted `UNCHANGED x` for each variable, at the end. */
  const junction = (e: ExprNode, operator: "and" | "or"): string => {
    const items = itemsOf(e, operator);
    const unchangedVariables = operator === "and" ? items.flatMap(unchangedBy).sort() : [];
    const others = operator === "and" ? items.filter((item) => unchangedBy(item).length === 0) : items;
    const texts = [...sorted(others.map(text)), ...unchangedVariables.map((variable) => `UNCHANGED ${variable}`)];
    return texts.length === 1 ? texts[0] : `${operator}(${texts.join()})`;
  };
  /** Matches `CASE self \in S -> "label"` where S is ProcSet, and `CASE self = e -> "label"` where {e} is. */
  const startsOnlyProcess = ({ arms, other }: Extract<ExprNode, { kind: "case" }>): boolean => {
    const [{ guard }] = arms;
    const all = definitions.get("ProcSet");
    if (arms.length > 1 || other !== null || guard.kind !== "operator-application" || all?.kind !== "operator")
      return false;
    const [self, ids] = guard.arguments;
    const set = { "\\in": ids, "=": { kind: "set", elements: [ids] } }[guard.operator.text];
    return calledName(self) === "self" && text(set) === text(all.body);
  };
  /** Prints any node of the syntax tree, generically by its fields. */
  const text = (node: unknown): string => {
    if (typeof node !== "object" || node === null) return JSON.stringify(node ?? null);
    const e = node as ExprNode; // other nodes match none of the kinds below
    if (e.kind === "junction") return junction(e, e.operator);
    if (unchangedBy(e).length > 0) return junction(e, "and");
    if (e.kind === "string" && (withoutOutput ? /^Failure of assertion at / : assertionMessage).test(e.value))
      return "assertion";
    if (e.kind === "case" && acrossVersions && name === "Init" && startsOnlyProcess(e)) return text(e.arms[0].value);
    if (e.kind === "tuple" && name === "vars") return `<<${sorted(e.elements.map(text)).join()}>>`;
    const fields = Object.entries(node).filter(([key]) => key !== "span");
    return `{${fields.map(([key, value]) => `${key}:${text(value)}`).join()}}`;
  };
  return text(definitions.get(name));
}

/** Returns the name that the expression uses or applies; null for `I!Op` and for any other expression. */
export function calledName(e: ExprNode): string | null {
  return e.kind === "name" && e.path.length === 1 ? e.path[0].name.text : null;
}

/** The names in `UNCHANGED x`, `UNCHANGED << x, y >>` or `x' = x`; none for any other formula. */
function unchangedBy(e: ExprNode): readonly string[] {
  if (e.kind !== "operator-application") return [];
  const plainName = (operand: ExprNode): string | null =>
    operand.kind === "name" && operand.path[0].arguments.length === 0 ? calledName(operand) : null;
  const [left, right] = e.arguments;
  if (e.operator.text === "UNCHANGED") {
    const names = (left.kind === "tuple" ? left.elements : [left]).map(plainName);
    return names.every((name) => name !== null) ? names : [];
  }
  if (e.operator.text !== "=" || left.kind !== "operator-application" || left.operator.text !== "'") return [];
  const name = plainName(right);
  return name !== null && name === plainName(left.arguments[0]) ? [name] : [];
}
