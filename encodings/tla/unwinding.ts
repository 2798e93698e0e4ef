// The limits up to which the symbolic evaluator unwinds constructs that have no static bound.
import type { Context, Failure, Limits } from "./context.ts";

/** Returns `Limits.unwinding` for a construct that cannot be encoded without it. If it is 0, marks it as exceeded.
 *
 *  NOTE(unwinding): an interval, an exponent or a recursion without a static bound is encoded up to a limit, and a failure
 *  says where the limit is exceeded (the unwinding assertions of CBMC). The value is exact wherever that failure is not
 *  met. Precondition: the engine excludes all failures before it reports success, and never reports one of these as an
 *  error of the spec. */
export function unwindingLimit({ machine }: Context): number {
  if (machine.limits.unwinding === 0) machine.exceeded.add("unwinding");
  return machine.limits.unwinding;
}

/** A power costs one case for each exponent, so exponents get a multiple of the limit. */
export const exponentsPerUnwinding = 4;

/** Whether the failure is a limit of Talus, not an error of the spec. */
export const isLimit = ({ kind }: Failure): boolean => kind === "endless" || kind === "interval" || kind === "exponent";

/** Returns the limit that a failure exceeds, and the reason for `unknown`. Precondition: `isLimit(failure)`. */
export function exceededBy(
  { kind }: Failure,
  { unwinding, unfoldings }: Limits,
): { readonly limit: "unwinding" | "unfoldings"; readonly detail: string } {
  if (kind === "endless")
    return { limit: "unfoldings", detail: `recursive operators may be nested more than ${unfoldings} levels deep` };
  const detail =
    kind === "exponent"
      ? `an exponent may be above ${unwinding * exponentsPerUnwinding}`
      : `an interval with symbolic bounds may have more than ${unwinding} elements, too many to enumerate`;
  return { limit: "unwinding", detail };
}
