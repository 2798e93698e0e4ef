import { invariant } from "../../../src/base/invariant.ts";
import type { Span } from "../../../src/base/span.ts";
import { callOutside, Refusal } from "../../../src/core/outside/index.ts";
import { FALSE, type Term } from "../../../src/solver/term/term-table.ts";
import { alternativesOf } from "../values/alternatives.ts";
import { type Context, Unsupported, fail } from "../context.ts";
import { mergeAll } from "../values/merge.ts";
import type { Ground, Sym } from "../values/sym.ts";
import { doubtNames } from "../actions/first-choice.ts";
import { inspectStrings } from "../actions/fresh-strings.ts";

/** A function of `src/core/outside`, computed for each value that the tuple of its arguments may have. */
export function outsideValue(cx: Context, name: Sym, args: Sym, span: Span): Sym {
  invariant(name.kind === "ground" && typeof name.value === "string", "Outside is applied to a name");
  const alternatives = alternativesOf(cx, args, cx.machine.limits.expansion);
  if (alternatives === null) throw new Unsupported(`${name.value} has an argument with too many possible values`, span);
  doubtNames(cx, alternatives);
  inspectStrings(cx, span);
  const results = new Map<Ground, Term>();
  for (const { guard, value } of alternatives) {
    if (value === cx.m.noValue) continue; // an argument has failed
    invariant(typeof value.value === "object" && value.value.kind === "tuple", "Outside is applied to a sequence");
    const answer = callOutside(name.value, value.value.elements, cx.machine.program.outside);
    if (answer instanceof Refusal) fail(cx, guard, "kind", span);
    else {
      const result = cx.m.ground(answer);
      results.set(result, cx.m.terms.or(results.get(result) ?? FALSE, guard));
    }
  }
  if (results.size === 0) return cx.m.noValue; // every alternative has failed
  return mergeAll(
    cx.m,
    [...results].map(([value, guard]) => ({ guard, value })),
  );
}
