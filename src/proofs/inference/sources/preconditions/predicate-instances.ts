// The spec's own predicates on other terms than it applies them to. If an action compares the timestamp of a message
// with that of a node by `Newer(m.version, m.owner, ts[n].version, ts[n].owner)`, a lemma may compare any two timestamps
// of the cube so. With comparisons alone it would need a lemma for each case of that order.
import { not } from "../../logic/connectives.ts";
import { holds, lookUp } from "../../logic/evaluate.ts";
import { constant, literalOf, type Node, node, type Predicate, same, walk } from "../../logic/node.ts";
import { expanded } from "../../logic/rewrite.ts";
import { apply } from "../../logic/terms.ts";
import type { Cube } from "./cube.ts";

/** A predicate that the spec calls with the same fields of two records, or with two whole records. */
export interface RecordRelation {
  readonly predicate: Predicate;
  /** The fields that it takes of each; none if it takes the whole records. */
  readonly fields: readonly string[];
}

const cost = 1.3;

/** Returns the relations between records that these formulas call. */
export function recordRelations(formulas: readonly Node[]): readonly RecordRelation[] {
  const found = new Map<Predicate, RecordRelation>();
  const visit = (n: Node): void => {
    if (n.head.op !== "call") return;
    const { predicate } = n.head;
    const half = n.parts.length / 2;
    const names = n.parts.map(({ op, parts }) => (op === "apply" ? literalOf(parts[1]) : undefined));
    const fields = names.slice(0, half).filter((name) => typeof name === "string");
    const isOnFields = fields.length === half && half > 1 && fields.every((name, i) => name === names[half + i]);
    const isOnRecords = half === 1 && fieldsReadOfFirst(predicate).length > 1;
    if (predicate.body.reads === 0n && (isOnFields || isOnRecords))
      found.set(predicate, { predicate, fields: isOnFields ? fields : [] });
    walk(expanded(n), visit);
  };
  for (const formula of formulas) walk(formula, visit);
  return [...found.values()];
}

function fieldsReadOfFirst({ parameters: [first], body }: Predicate): readonly string[] {
  const fields = new Set<string>();
  walk(body, ({ op, parts: [record, key] }) => {
    const name =
      op === "apply" && record.head.op === "variable" && record.head.variable === first ? literalOf(key) : null;
    if (typeof name === "string") fields.add(name);
  });
  return [...fields];
}

/** Adds each relation, or its negation, for each two records that the cube reads. */
export function addRelations(cube: Cube, relations: readonly RecordRelation[]): void {
  const records = new Map<number, Node>();
  const visit = (n: Node): void => {
    if (n.op === "call") walk(expanded(n), visit);
    if (n.op === "apply" && cube.isGround(n) && typeof literalOf(n.parts[1]) === "string")
      records.set(n.parts[0].hash, n.parts[0]);
  };
  for (const { formula } of relations.length > 0 ? cube.literals : []) walk(formula, visit);
  for (const { predicate, fields } of relations) {
    const needed = fields.length > 0 ? fields : fieldsReadOfFirst(predicate);
    const fitting = [...records.values()].filter((record) =>
      needed.every((name) => lookUp(cube.valueOf(record), name) !== undefined),
    );
    const argumentsOf = (record: Node): readonly Node[] =>
      fields.length > 0 ? fields.map((name) => apply(record, constant(name))) : [record];
    for (const a of fitting) {
      for (const b of fitting.filter((other) => !same(other, a))) {
        const call = node({ op: "call", predicate, isNegated: false }, [...argumentsOf(a), ...argumentsOf(b)]);
        cube.add(holds(call, cube.at) ? call : not(call), cost, "guess");
      }
    }
  }
}
