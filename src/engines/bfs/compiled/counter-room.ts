// A counter takes a new value every few levels, which walks seldom find, and each value traps until Next is encoded
// again. So a slot whose integers have outgrown the last circuit gets room in advance: after 0..8, it has 0..17.
import type { Slot } from "../../../../encodings/finite-domains/domains.ts";
import type { Feature, Features } from "./features.ts";

/** A narrower range is rather a phase or a process, and a wider one would cost more gates than an encoding. */
const span = { min: 4, max: 40 } as const;

const integersOf = ({ labels }: Slot): readonly number[] => labels.filter((label) => typeof label === "number");

/** Doubles the range of each counter whose maximum is among the features from `first` on. */
export function giveCountersRoom(features: Features, first: number): void {
  for (const [slot, recent] of Map.groupBy(features.all.slice(first), ({ slot }) => slot)) {
    const integers = integersOf(slot);
    const [low, high] = [Math.min(...integers), Math.max(...integers)];
    const width = high - low;
    const isMaximum = ({ label }: Feature): boolean => slot.labels[label] === high;
    const isCounter = width >= span.min && width <= span.max && 2 * integers.length >= width;
    if (!isCounter || !recent.some(isMaximum) || !Number.isSafeInteger(high + width + 1)) continue;
    features.reserve(
      slot,
      Array.from({ length: 2 * width + 2 }, (_, i) => low + i),
    );
  }
}
