// The search stores no states, so an error has no trace until the spec has been run again along its path.
import { plural } from "../../base/format-count.ts";
import { every, observeWork, tuning } from "../../runtime/index.ts";
import type { Reporter } from "../../semantics/verdict/report.ts";
import { unknownVerdict, type Verdict } from "../../semantics/verdict/verdict.ts";
import { type Claim, type Finding, isErrorOfSpec } from "../shared/states/finding.ts";
import { rebuildTrace } from "../shared/states/rebuild-trace.ts";
import type { SearchTools } from "../shared/states/search-tools.ts";

/** Returns the verdict for a claim about the end of a path, with its trace; see `rebuildTrace`. A long rebuilding
 *  raises a veto meanwhile, so that the answer mentions the error even if the process is killed. */
export function concludeFinding(
  path: readonly number[],
  claim: Claim,
  tools: SearchTools,
  reporter: Reporter,
  hash?: number,
): Verdict {
  const isLong = every(tuning.bfs.longRebuilding);
  let hasVeto = false;
  const stopWatching = observeWork(() => {
    if (hasVeto || !isErrorOfSpec(claim) || !isLong()) return;
    hasVeto = true;
    reporter.veto(true);
  });
  try {
    const verdict = rebuildTrace(path, claim, tools, hash);
    const isUnconfirmed = verdict?.kind === "unknown" && verdict.cause === "unconfirmed";
    if (hasVeto !== isUnconfirmed) reporter.veto(isUnconfirmed);
    const detail = `an error was found after ${plural(path.length, "step")}, but its trace could not be reconstructed: evaluating the spec is not reproducible`;
    return verdict ?? unknownVerdict(detail, path.length - 1);
  } finally {
    stopWatching();
  }
}

/** Returns the finding of one level with the shortest trace. */
export function shortest(findings: readonly Finding[]): Finding {
  const length = ({ claim }: Finding): number =>
    claim.kind === "deadlock" || (claim.kind === "evaluation-error" && claim.check === null) ? 0 : 1;
  return findings.reduce((a, b) => (length(b) < length(a) ? b : a));
}
