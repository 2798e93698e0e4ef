import type { Details } from "../../answer/answer.ts";
import { steps } from "../../answer/headline.ts";
import { formatCount } from "../../base/format-count.ts";
import type { WalkCoverage } from "../../eval/verdict/walk-coverage.ts";

/** Returns the summary of `simulate`. */
export function walksText(
  { walks, longest, generated, seed }: NonNullable<Details["walks"]>,
  coverage: WalkCoverage | undefined,
  hasError: boolean,
): string {
  const guided = coverage?.guided;
  const taken = `${formatCount(walks)} ${guided === undefined ? "random" : "guided"} ${walks === 1 ? "walk" : "walks"}`;
  const states = `${formatCount(generated)} ${generated === 1 ? "state" : "states"} generated`;
  const growth = guided === undefined || hasError ? "" : ` Coverage ${growthText(guided)}.`;
  return `${taken} of up to ${steps(longest)}, ${states}, seed ${seed}.${growth}`;
}

/** Returns the end of the walks' line in the summary of `check`. */
export function coverageText({ longest, untaken, guided }: WalkCoverage): string {
  const growth = guided === undefined ? "" : `, coverage ${growthText(guided)}`;
  const names = untaken.length === 0 ? "" : `; never taken: ${untaken.map(({ name }) => name).join(", ")}`;
  return `; reached depth ${longest}${growth}${names}`;
}

/** Says whether the guided search was still finding new kinds of states when it ended. */
const growthText = ({ isGrowing }: NonNullable<WalkCoverage["guided"]>): string =>
  isGrowing ? "was still growing" : "had levelled off";
