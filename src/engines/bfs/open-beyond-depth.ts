import { type Evidence, evidenceOf } from "../../semantics/verdict/evidence.ts";

/** Nothing is known of the behaviours that go beyond the depth. */
export function openBeyondDepth(ended: Evidence): Evidence {
  const bounded = ended.covered.find(({ extent }) => extent !== "all");
  if (bounded === undefined) return ended;
  const names = bounded.obligations.map(({ name }) => name).join(", ");
  const detail = `${names}: no counterexample among the behaviours within the depth bound; others were not checked`;
  const open = evidenceOf([{ kind: "unknown", depth: bounded.depth, reason: "incomplete", cause: "bound", detail }]);
  return { ...open, facts: ended.facts };
}
