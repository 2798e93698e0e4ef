// Apalache's tuning options, of which only the invariant filter changes what is checked.
import { plural } from "../../base/format-count.ts";
import { UsageError } from "../cli/usage-error.ts";

/** The numbers of steps after which invariants of each kind are checked. */
export type InvariantFilter = Readonly<Record<"state" | "action", readonly number[]>>;

/** Splits `key=value:key=value`. Throws `UsageError`. */
export function tuningPairs(text: string): readonly (readonly [string, string])[] {
  return (text.trim() === "" ? [] : text.split(":")).map((pair) => {
    const [, key, value] = /^\s*([\w.]+)\s*=(.+)$/.exec(pair) ?? [];
    if (key === undefined) throw new UsageError(`expected key=value in --tuning-options, found '${pair}'`);
    return [key, value];
  });
}

/** The supported tuning keys. Any other key may change what is checked, as search.transitionFilter does. */
const supported = /^((z3|cvc5|smt|rewriter)\..*|search\.(invariant\.mode|invariantFilter|outputTraces|smt\.timeout))$/;

/** Apalache numbers the conjuncts of the invariants in its own way. So a filter is supported only if it ignores the
 *  number, which is tested by trying all of these. */
const invariantNumbers = [...Array(1000).keys()];

/**
 * Returns the steps that search.invariantFilter selects, or null if there is no filter. The filter is a regular
 * expression over words such as `1->state0`, which means: after 1 step, check state invariant 0.
 * Throws `UsageError` for an unsupported key, and for a filter that selects nothing or depends on the invariant.
 */
export function invariantFilter(tuning: ReadonlyMap<string, string>, length: number): InvariantFilter | null {
  const unsupportedKey = [...tuning.keys()].find((key) => !supported.test(key));
  if (unsupportedKey !== undefined) throw new UsageError(`the tuning option ${unsupportedKey} is not supported`);
  const source = tuning.get("search.invariantFilter") ?? "";
  if (source === "") return null;
  const pattern = compile(source);
  const stepsOf = (kind: string): readonly number[] =>
    [...Array(length + 1).keys()].filter((step) => {
      const answers = new Set(invariantNumbers.map((number) => pattern.test(`${step}->${kind}${number}`)));
      if (answers.size === 1) return answers.has(true);
      const hint = "select steps, as in 1->.*, and name the invariant with --inv";
      throw new UsageError(
        `search.invariantFilter=${source} selects invariants by number, which is not supported`,
        hint,
      );
    });
  const filter = { state: stepsOf("state"), action: stepsOf("action") };
  if (filter.state.length + filter.action.length === 0)
    throw new UsageError(`search.invariantFilter=${source} selects no invariant within ${plural(length, "step")}`);
  return filter;
}

function compile(source: string): RegExp {
  try {
    return new RegExp(`^(?:${source})$`);
  } catch {
    throw new UsageError(`search.invariantFilter=${source} is not a regular expression`);
  }
}
