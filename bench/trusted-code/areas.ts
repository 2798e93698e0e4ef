/** The trusted code by area: files and folders under `src`. */
export const areas: Readonly<Record<string, readonly string[]>> = {
  conclusion: [
    ...["conclude", "coverage", "covered-by-all", "evidence", "obligation"].map((name) => `eval/verdict/${name}.ts`),
    "run/answer/answer-of.ts",
    "task/list-obligations.ts",
  ],
  merging: [
    ...["best-of", "failures", "join-attempts", "rank", "veto-proofs"].map((name) => `portfolio/${name}.ts`),
    "run/answer/merge-attempts.ts",
    ...["admit-answer", "conclude-induction", "join-answers", "merge-run", "migrate-answer", "replay-answer"].map(
      (name) => `jobs/${name}.ts`,
    ),
  ],
  validation: [
    "certificate/validate",
    ...["check-inductive", "induction", "goal-prover"].map((name) => `certificate/induction/${name}.ts`),
    ...["problem-difference", "program-comparison", "same-node"].map((name) => `core/ir/${name}.ts`),
    "proof/certify.ts",
  ],
  "proof checker": ["solver/proof-checker.ts", "solver/translation-checker.ts"],
  "cross-check": [
    "certificate/cross-check",
    "certificate/induction/cross-check-any-size.ts",
    "certificate/induction/cross-check-first-order.ts",
    "engines/bmc/bounded-cross-check.ts",
  ],
  "first-order": ["eval/first-order", "certificate/induction/first-order-obligations.ts"],
  fairness: [
    "frontend/config/split-specification.ts",
    "frontend/pluscal/write-fairness.ts",
    "eval/temporal",
    "eval/lasso",
    "engines/bmc/bounded-liveness.ts",
    ...["fair-components", "find-lasso", "liveness-search"].map((name) => `engines/bfs/liveness/${name}.ts`),
    "transforms/liveness-to-safety/monitor.ts",
    "transforms/liveness-to-safety/monitor-formulas.ts",
  ],
  quint: ["frontend/quint"],
};

/** Files of those folders that only hold messages, or start Quint's compiler. */
export const excluded = /\/(?:catalogue|compiler-hook|[\w-]+\.node)\.ts$/;

/** The tests that may notice a mutant, by the start of their paths under `test`. The whole suite may notice more. */
export const relatedTests: readonly string[] = `
  certificate/cross-check/ certificate/induction/ certificate/validate/ core/ir/ engines/bfs/explore
  engines/bfs/liveness/ engines/bmc/bounded-lassos eval/first-order/ eval/temporal/ frontend/config/assemble
  frontend/generate/new-strings frontend/pluscal/ frontend/quint/ fuzz/first-order-operators fuzz/first-order-types
  fuzz/first-order-values fuzz/random-formulas fuzz/random-inputs jobs/join jobs/parts jobs/split-run jobs/stored-jobs
  portfolio/ proof/ic3/mutants proof/prove-by-graph proof/prove-local-names proof/prove-posed-model
  proof/prove-sizes proof/proved-sizes solver/proof-checker soundness/con soundness/cross-check
  soundness/fairness soundness/first-order soundness/induction soundness/liveness soundness/merged
  soundness/obligations soundness/omissions soundness/partial soundness/planted soundness/recursion soundness/temporal
  soundness/unreachable transforms/liveness-to-safety/`
  .trim()
  .split(/\s+/);

/** Those of them that take too long for what they add. */
export const slowTests =
  /\/(?:random|register|failed-induction|growing-graph|command|support|suite|compiler-cache)\.test/;
