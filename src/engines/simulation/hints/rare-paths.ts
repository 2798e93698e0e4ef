import type { HintPath } from "../../../core/trace/hint-path.ts";
import { tuning } from "../../../runtime/index.ts";
import type { GuidedWalker } from "../guided-walk.ts";
import { type Path, prefixesOf } from "../path.ts";
import type { Stepper } from "../stepper.ts";
import { ActionIndex } from "./action-index.ts";

/** Returns hints for the paths to the rarest states of a guided search, the rarest first. */
export function rarePaths(stepper: Stepper, { archive }: GuidedWalker): readonly HintPath[] {
  const index = new ActionIndex(stepper);
  const covered = new Set<Path>();
  const paths: HintPath[] = [];
  for (const { path } of archive.rarestFirst()) {
    if (paths.length >= tuning.hints.maxPaths) break;
    if (covered.has(path)) continue;
    for (const prefix of prefixesOf(path)) covered.add(prefix);
    paths.push(index.hintOf(path));
  }
  return paths;
}
