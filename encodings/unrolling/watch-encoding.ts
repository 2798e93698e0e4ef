import type { Span } from "../../src/base/span.ts";
import type { Program } from "../../src/core/ir/ir.ts";
import { type Budget, LimitReached, observeWork, workwatch } from "../../src/runtime/index.ts";
import type { Encoded, Machine } from "../tla/index.ts";

/** Thrown through the symbolic evaluator when the budget is spent. The machine is unusable afterwards. */
export class EncodingCutShort extends LimitReached {}

/** Where the work of building formulas went. `detail` is a clause for the user. */
export interface Bottleneck {
  readonly detail: string;
  readonly span: Span;
}

export interface EncodingWatch {
  /** Returns the innermost expression or variable that has taken half of the work of encoding, or else the costliest.
   *  Null if the limit was reached outside the encoding, and that has taken less than half of all work. */
  readonly bottleneck: () => Bottleneck | null;
  readonly stop: () => void;
}

/** Enforces the budget while the machine builds formulas, and samples where the counted work goes. */
export function watchEncoding({ active, program }: Machine, budget: Budget): EncodingWatch {
  const own = budget.child();
  const worked = workwatch();
  const costs = new Map<Encoded, number>(); // work seconds, with those of the parts; outer expressions come first
  let [sampledAt, encoding, isCutShort] = [0, 0, false];
  const stop = observeWork(() => {
    const seconds = worked() - sampledAt;
    sampledAt += seconds;
    if (active.length === 0) return;
    encoding += seconds;
    for (const e of new Set(active)) costs.set(e, (costs.get(e) ?? 0) + seconds);
    try {
      own.look(0);
    } catch (error) {
      if (!(error instanceof LimitReached)) throw error;
      isCutShort = true;
      throw new EncodingCutShort(error.limit);
    }
  });
  const bottleneck = (): Bottleneck | null => {
    if (!isCutShort && 2 * encoding < worked()) return null;
    const ranked = [...costs].filter(([{ span }]) => isInSpec(span)).sort(([, a], [, b]) => b - a);
    const costliest = ranked.findLast(([, cost]) => cost >= Math.min(encoding / 2, ranked[0][1]))?.[0];
    return costliest === undefined ? null : { detail: describe(program, costliest), span: costliest.span };
  };
  return { bottleneck, stop };
}

/** False for a built-in module, and for an expression that nobody wrote. */
const isInSpec = ({ file, start, end }: Span): boolean => start < end && !/^<\w+>$/.test(file);

function describe({ definitions }: Program, e: Encoded): string {
  if (!("kind" in e)) return `the costliest part of the formula is the value of ${e.name}`;
  const { file, start, end } = e.span;
  const around = definitions.find(({ body: { span } }) => span.file === file && span.start <= start && end <= span.end);
  return `the costliest part of the formula is an expression${around === undefined ? "" : ` in ${around.name}`}`;
}
