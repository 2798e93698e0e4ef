import type { ModelRequest } from "../../frontend/model/index.ts";
import type { EngineName } from "./engine-names.ts";

/** The result for a smaller or constrained instance of a model. It is advice: it has no coverage and no verdict, so no
 *  conclusion can rest on it. */
export interface FitInstance {
  /** Its differences from the configured model, as values of `--const` and `--constraint`. */
  readonly constants: readonly string[];
  readonly constraint: string | null;
  /** The size of each constant that can be lowered, changed or not, and each bound of the constraint. A set has the size
   *  of its cardinality. All instances of a model have the same labels. */
  readonly sizes: readonly { readonly label: string; readonly size: number; readonly isBound: boolean }[];
  readonly request: ModelRequest;
  /** The engines that have checked it. Default: all. */
  readonly engines?: readonly EngineName[] | undefined;
  /** "invalid": it cannot be read, an ASSUME is false, or it has no initial state within the constraints. */
  readonly status: "complete" | "error" | "unfinished" | "invalid";
  /** The result in a few words. */
  readonly result: string;
  /** For a complete one: the actions and premises that were reached in the configured model, but not here. */
  readonly lost: readonly string[];
  /** The temporal properties that could not be violated, because no behaviour of the instance is fair. */
  readonly vacuous?: readonly string[];
}

/** Returns the largest of the complete instances that lose the fewest goals, if possible one with a fair behaviour.
 *  Among these, a later one is larger. */
export function largestComplete<T extends Pick<FitInstance, "status" | "lost" | "vacuous">>(
  instances: readonly T[],
): T | undefined {
  const complete = instances.filter(({ status }) => status === "complete");
  const fair = complete.filter(({ vacuous }) => vacuous === undefined);
  const candidates = fair.length > 0 ? fair : complete;
  const fewest = Math.min(...candidates.map(({ lost }) => lost.length));
  return candidates.findLast(({ lost }) => lost.length === fewest);
}

/** Lists the differences of an instance from the configured model. */
export const instanceText = ({ constants, constraint }: FitInstance): string =>
  [...constants, ...(constraint === null ? [] : [constraint])].join(", ");

/** Lists the sizes of an instance, which is shorter than its values and its constraint. */
export const sizesText = ({ sizes }: FitInstance): string =>
  sizes.map(({ label, size, isBound }) => `${label} ${isBound ? "<= " : ""}${size}`).join(", ");
