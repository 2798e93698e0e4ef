import type { Argument, Program } from "./ir.ts";
import { perProgram } from "./per-program.ts";
import { evaluatedParts } from "./reachable.ts";

type Test = (e: Argument, program: Program) => boolean;
type Next = (e: Argument, program: Program) => readonly Argument[];

/** A fact about expressions: does `e` lead to one that passes `test`? By `next`, if not told otherwise through its text
 *  and the definitions that it names. Each expression of a program is looked at once, whatever is asked and in whatever
 *  order; see NOTE(cycles). */
export function reaches(test: Test, next: Next = evaluatedParts): (program: Program, e: Argument) => boolean {
  const answers = perProgram(() => new WeakMap<Argument, boolean>());
  return (program, e) => {
    const known = answers(program);
    return known.get(e) ?? search(program, e, known, test, next);
  };
}

/** NOTE(cycles): what a recursive definition leads to is known only when all of its cycle has been seen: an expression
 *  that came back to one that is still being looked at must not be remembered as leading nowhere. So an answer is kept
 *  for a strongly connected component as a whole, when it is complete (Tarjan, 1972). As soon as the test is passed the
 *  search ends, and whatever is open then leads there. */
function search(program: Program, start: Argument, known: WeakMap<Argument, boolean>, test: Test, next: Next): boolean {
  const passed = -1;
  const open: Argument[] = [];
  const places = new Map<Argument, number>(); // in `open`
  /** The first place that `e` leads back to, or `passed`. */
  const visit = (e: Argument): number => {
    const place = open.push(e) - 1;
    places.set(e, place);
    if (test(e, program)) return passed;
    let first = place;
    for (const part of next(e, program)) {
      const answer = known.get(part);
      if (answer === false) continue;
      first = Math.min(first, answer === true ? passed : (places.get(part) ?? visit(part)));
      if (first === passed) return passed;
    }
    if (first === place) for (const member of open.splice(place)) known.set(member, false);
    return first;
  };
  const found = visit(start) === passed;
  for (const e of open) known.set(e, true);
  return found;
}
