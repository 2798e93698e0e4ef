import { noSpan } from "../../../src/base/span.ts";
import { type Context, type Failure, type Machine, type StateSym, derive, isUnsupported } from "../context.ts";
import { expand } from "./expand.ts";
import { isInfinite } from "./infinite.ts";
import { mergeAll } from "./merge.ts";
import { mostElements } from "./most-elements.ts";
import { partsOf } from "./parts.ts";
import { rootContext } from "../actions/step.ts";
import type { Sym } from "./sym.ts";

/** The same state with `SUBSET S`, `[A -> B]` and the like listed, where they are values of variables or of cells of
 *  functions; what is infinite or too large stays. */
export function listSets(machine: Machine, state: StateSym): StateSym {
  const cx = rootContext(machine, state, null);
  return state.map((s) => (s === null ? null : listed(cx, s, () => true)));
}

/** Lists only the sets that are made of a few records or tuples, as in `msgs \union [to : Node, from : {n}]`. Left lazy,
 *  such a set has an alternative for each sequence of actions. */
export function listSmallProducts(cx: Context, stored: Sym): Sym {
  const isListed = (s: Sym): boolean => partsOf(s).every(({ value }) => value.kind !== "lazy");
  const isSmall = (s: Sym): boolean => {
    if (s.kind !== "lazy") return isListed(s);
    const { set } = s;
    if (set.kind === "union") return isSmall(set.left) && isSmall(set.right);
    if (set.kind === "difference") return isSmall(set.left);
    if (set.kind !== "records" && set.kind !== "product") return false;
    const factors = set.kind === "records" ? set.fields.map((field) => field.set) : set.factors;
    return factors.every(isListed) && mostElements(cx.m, s) <= cx.machine.limits.expansion;
  };
  return listed(cx, stored, isSmall);
}

function listed(cx: Context, s: Sym, isWanted: (set: Sym) => boolean): Sym {
  switch (s.kind) {
    case "lazy": {
      if (isInfinite(s) || !isWanted(s)) return s;
      const failures: Failure[] = [];
      try {
        const part = expand(derive(cx, { failures }), s, noSpan);
        return failures.length === 0 ? part : s;
      } catch (error) {
        if (isUnsupported(error)) return s;
        throw error;
      }
    }
    case "function": {
      const cells = s.cells.map((c) => ({ ...c, value: listed(cx, c.value, isWanted) }));
      return cells.every((c, i) => c.value === s.cells[i].value) ? s : cx.m.function(cells, s.sequence);
    }
    case "union": {
      const parts = s.alternatives.map((a) => ({ guard: a.guard, value: listed(cx, a.value, isWanted) }));
      return parts.every((p, i) => p.value === s.alternatives[i].value) ? s : mergeAll(cx.m, parts);
    }
    default:
      return s;
  }
}
