import { isUnsupported, OrderMatters } from "../../../../../encodings/tla/index.ts";

/** Whether the symbolic evaluator has given up on an expression, which leaves it to the explicit one. */
export const isRefusal = (error: unknown): boolean => isUnsupported(error) || error instanceof OrderMatters;

export function unlessRefused<T>(encode: () => T): T | undefined {
  try {
    return encode();
  } catch (error) {
    if (isRefusal(error)) return undefined;
    throw error;
  }
}
