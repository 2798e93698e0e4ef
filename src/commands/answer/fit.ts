import type { ModelRequest } from "../../frontend/model/index.ts";
import type { EngineName } from "./engine-names.ts";

/** The result for a smaller or constrained instance of a model. It is advice: it has no coverage and no verdict, so no
 *  conclusion can rest on it. */
export interface FitInstance {
  /** Its differences from the configured model, as values of `--const` and `--constraint`. */
  readonly constants: readonly string[];
  readonly constraint: string | null;
  readonly request: ModelRequest;
  /** The engines that have checked it. Default: all. */
  readonly engines?: readonly EngineName[] | undefined;
  /** "invalid": it cannot be read, or an ASSUME is false. */
  readonly status: "complete" | "error" | "unfinished" | "invalid";
  /** The result in a few words. */
  readonly result: string;
  /** For a complete one: the actions and premises that were reached in the configured model, but not here. */
  readonly lost: readonly string[];
}

/** Returns the largest of the complete instances that lose the fewest goals. Among these, a later one is larger. */
export function largestComplete<T extends Pick<FitInstance, "status" | "lost">>(
  instances: readonly T[],
): T | undefined {
  const complete = instances.filter(({ status }) => status === "complete");
  const fewest = Math.min(...complete.map(({ lost }) => lost.length));
  return complete.findLast(({ lost }) => lost.length === fewest);
}

/** Lists the differences of an instance from the configured model. */
export const instanceText = ({ constants, constraint }: FitInstance): string =>
  [...constants, ...(constraint === null ? [] : [constraint])].join(", ");
