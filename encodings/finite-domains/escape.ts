import { isFunction, isSequence, partsOf } from "../tla/values/parts.ts";
import type { PlainSym, Sym } from "../tla/values/sym.ts";
import type { SymTable } from "../tla/values/sym-table.ts";
import { TRUE, type Term, not } from "../../src/solver/term/term-table.ts";
import { matchElements, matchKeys } from "./match-members.ts";
import { scalarsIn } from "./scalars-in.ts";
import type { FunctionShape, SetShape, Shape } from "./shape.ts";

/** When `s` is not of the shape. A lazy value or a wide integer counts as outside of it. */
export function escapes(m: SymTable, shape: Shape, s: Sym): Term {
  return m.terms.any(partsOf(s).map((p) => m.terms.and(p.guard, partEscapes(m, shape, p.value))));
}

function partEscapes(m: SymTable, shape: Shape, p: PlainSym): Term {
  const scalars = scalarsIn(m, p);
  if (scalars !== null) return m.terms.any(scalars.filter((a) => !shape.scalars.includes(a.value)).map((a) => a.guard));
  if (isFunction(p)) return shape.function === null ? TRUE : functionEscapes(m, shape.function, p);
  return shape.set === null || p.kind === "lazy" || p.kind === "integer" || p.kind === "pointwise"
    ? TRUE
    : setEscapes(m, shape.set, p);
}

function setEscapes(m: SymTable, shape: SetShape, p: PlainSym): Term {
  const elements = shape.elements.map((e) => e.element);
  const { guards, others } = matchElements(m, p, elements);
  return m.terms.any([...others, ...guards.filter((_, i) => shape.elements[i].sure).map(not)]);
}

function functionEscapes(m: SymTable, shape: FunctionShape, p: PlainSym): Term {
  const keys = shape.cells.map((c) => c.key);
  const { matches, others } = matchKeys(m, p, keys);
  const found: Term[] = [];
  let before: Term = TRUE;
  for (const [i, { sure, value }] of shape.cells.entries()) {
    const guard = m.terms.any(matches[i].map((c) => c.guard));
    for (const cell of matches[i]) found.push(m.terms.and(cell.guard, escapes(m, value, cell.value)));
    if (sure) found.push(not(guard));
    if (shape.sequence && !isSequence(p)) found.push(m.terms.and(guard, not(before)));
    before = guard;
  }
  return m.terms.any([...found, ...others]);
}
