/** The trusted code by area: files and folders, from `src`. */
export const areas: Readonly<Record<string, readonly string[]>> = {
  conclusion: [
    ...["conclude", "coverage", "covered-by-all", "evidence", "obligation"].map(
      (name) => `semantics/verdict/${name}.ts`,
    ),
    "commands/runner/answer/answer-of.ts",
    "commands/task/list-obligations.ts",
  ],
  merging: [
    ...["best-of", "failures", "join-attempts", "rank", "veto-proofs"].map((name) => `commands/portfolio/${name}.ts`),
    "commands/runner/answer/merge-attempts.ts",
    ...["admit-answer", "conclude-induction", "join-answers", "merge-run", "migrate-answer", "replay-answer"].map(
      (name) => `commands/jobs/${name}.ts`,
    ),
  ],
  validation: [
    "proofs/certificate/validate",
    ...["check-inductive", "induction", "goal-prover"].map((name) => `proofs/induction/${name}.ts`),
    ...["problem-difference", "program-comparison", "same-node"].map((name) => `core/ir/${name}.ts`),
    "proofs/certify.ts",
  ],
  "proof checker": ["solver/proof-checker.ts", "solver/translation-checker.ts"],
  "cross-check": [
    "engines/shared/cross-check",
    "proofs/sizes/cross-check-any-size.ts",
    "proofs/induction/cross-check-first-order.ts",
    "engines/bmc/bounded-cross-check.ts",
  ],
  "first-order": [
    "../encodings/first-order",
    "proofs/induction/first-order-obligations.ts",
    "proofs/sizes/hold-for-all.ts",
    "proofs/sizes/size-proof.ts",
    "proofs/sizes/conditions.ts",
    ...["is-among", "quantified-prover", "split-claim"].map((name) => `proofs/induction/${name}.ts`),
    "solver/z3/instances/kernel",
  ],
  fairness: [
    "frontend/config/split-specification.ts",
    "frontend/pluscal/write-fairness.ts",
    "semantics/temporal",
    "semantics/lasso",
    "engines/bmc/bounded-liveness.ts",
    ...["acceptance", "component-fairness", "fair-components", "find-lasso", "liveness-search"].map(
      (name) => `engines/bfs/liveness/${name}.ts`,
    ),
    "proofs/liveness/monitor/monitor.ts",
    "proofs/liveness/monitor/monitor-formulas.ts",
  ],
  quint: ["frontend/quint"],
};

/** Files of those folders that only hold messages, or start Quint's compiler. */
export const excluded = /\/(?:catalogue|compiler-hook|[\w-]+\.node)\.ts$/;

/** The tests that may notice a mutant, by the start of their paths under `test`. The whole suite may notice more. */
export const relatedTests: readonly string[] = `
  engines/shared/cross-check/ proofs/induction/ proofs/certificate/validate/ core/ir/ engines/bfs/explore
  engines/bfs/liveness/ engines/bmc/bounded-lassos encodings/first-order/ semantics/temporal/ frontend/config/assemble
  frontend/generate/new-strings frontend/pluscal/ frontend/quint/ fuzz/first-order-operators fuzz/first-order-types
  fuzz/first-order-values fuzz/random-formulas fuzz/random-inputs
  commands/jobs/join commands/jobs/parts commands/jobs/split-run commands/jobs/stored-jobs commands/portfolio/
  proofs/ic3/mutants proofs/prove-by-graph proofs/prove-local-names proofs/prove-posed-model
  proofs/prove-sizes proofs/proved-sizes solver/proof-checker soundness/con soundness/cross-check
  soundness/fairness soundness/first-order soundness/induction soundness/liveness soundness/merged
  soundness/obligations soundness/omissions soundness/partial soundness/planted soundness/recursion soundness/temporal
  soundness/unreachable proofs/liveness-to-safety/`
  .trim()
  .split(/\s+/);

/** Those of them that take too long for what they add. */
export const slowTests =
  /\/(?:random|register|failed-induction|growing-graph|command|support|suite|compiler-cache)\.test/;
