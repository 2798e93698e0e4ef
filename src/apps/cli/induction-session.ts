import { ResultStore } from "../../api/result-store.ts";
import { WarmChild } from "../../runtime/warm-child.node.ts";

/** The state that an editor, an MCP server or `--watch` keeps between runs of `induct`. The results are stored in the
 *  parent process, because the child may be killed at any time. */
export interface InductionSession {
  /** The cached results of proof obligations. */
  readonly results: ResultStore;
  /** A child process that stays alive between runs, to save its start-up time. */
  readonly child: WarmChild;
}

export const newInductionSession = (): InductionSession => ({ results: new ResultStore(), child: new WarmChild() });
