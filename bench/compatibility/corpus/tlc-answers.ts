const unsorted = 'TLA+ does not say whether 1 = "a"; TLC reports {1, "a"} only once it sorts that set';

/** Test models of TLC where the answer of TLA+ is another one than TLC's, with the reason. */
export const knownTlcAnswers: Readonly<Record<string, { readonly codes: readonly number[]; readonly why: string }>> = {
  Github687specDTest: {
    codes: [0],
    why: "a specification with a constant conjunct that is false has no behaviour; TLC refuses it",
  },
  EmptyOrderOfSolutionsTest: { codes: [0], why: "<>[]TRUE => TRUE holds; TLC cannot translate it" },
  UnsymmetricModelCheckerTestB: {
    codes: [0, 13],
    why: "the property is violated; TLC merges states that its SYMMETRY takes for alike, and they are not",
  },
  Github317Test: {
    codes: [13],
    why: "ENABLED of an action that leaves b' open: b' may be anything, so <>FALSE is violated by the behaviour that goes on; TLC needs a value",
  },
  Github1393Test: { codes: [151], why: "a temporal formula as an invariant; TLC notices that only in the first state" },
  Github1487InfiniteTest: {
    codes: [0, 75],
    why: "the states hold infinite sets; TLC accepts them only outside a VIEW, and its own test is disabled",
  },
  InitialLivenessEvaluationErrorTest: {
    codes: [12, 151],
    why: "the invariant is violated; TLC stops before that, at an ENABLED that it cannot evaluate",
  },
  NaturalsSemanticsAssumeTest: {
    codes: [0, 10],
    why: "it expects an error at a negative divisor, which TLA+ leaves undefined; only talus tlc stops there",
  },
  NormalizationAssumeTest: { codes: [0, 10], why: unsorted },
  NormalizationLivenessTest: { codes: [0, 75], why: unsorted },
  NormalizationTLCSetTest: { codes: [0, 75], why: unsorted },
  Github810Test: { codes: [12, 75], why: "one disjunct of Next violates the invariant, and the other is undefined" },
  Github742Test: { codes: [0], why: "the limit of 32 fairness conditions is TLC's own" },
};
