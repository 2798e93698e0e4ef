import type { Stage } from "./stage.ts";
import { coverage } from "../stages/coverage.ts";
import { explanation } from "../stages/explanation.ts";
import { otherReading } from "../stages/other-reading.ts";
import { witnesses } from "../stages/witnesses.ts";

/** Like `plans`, for the library for browsers. Every trace page embeds that library, so it must not
 *  import the other stages and their engines. */
export const browserPlans = {
  /** The bounded search as a part of another command. */
  bounded: [explanation],
  check: [coverage, otherReading, witnesses, explanation],
} as const satisfies Record<string, readonly Stage[]>;
