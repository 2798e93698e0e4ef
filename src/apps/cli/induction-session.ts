import { ResultStore } from "../../api/result-store.ts";
import { WarmChild } from "../../runtime/warm-child.node.ts";

/** The state that a long-lived client keeps between runs of `induct`. The results outlive the child, which may be
 *  killed at any time. */
export interface InductionSession {
  readonly results: ResultStore;
  readonly child: WarmChild;
}

export const newInductionSession = (): InductionSession => ({ results: new ResultStore(), child: new WarmChild() });
