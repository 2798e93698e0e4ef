import type { Stage } from "./stage.ts";
import { badPrefixes } from "../stages/bad-prefixes.ts";
import { checkedFoldsFirst } from "../stages/checked-folds-first.ts";
import { coverage } from "../stages/coverage.ts";
import { diagnosis } from "../stages/diagnosis.ts";
import { disputedValues } from "../stages/disputed-values.ts";
import { explanation } from "../stages/explanation.ts";
import { fairBehaviour } from "../stages/fair-behaviour.ts";
import { fairnessAdvice } from "../stages/fairness-advice.ts";
import { fit } from "../stages/fit.ts";
import { foldOrders } from "../stages/fold-orders.ts";
import { hintsFirst } from "../stages/hints-first.ts";
import { history } from "../stages/history.ts";
import { otherReading } from "../stages/other-reading.ts";
import { plusCalTexts } from "../stages/pluscal-texts.ts";
import { sanityChecks } from "../stages/sanity-checks.ts";
import { undefinedValues } from "../stages/undefined-values.ts";
import { valueCounts } from "../stages/value-counts.ts";
import { witnesses } from "../stages/witnesses.ts";

/**
 * The stages of each command. The later ones answer the queries of a stage, so the first one has the last word. Hence:
 * - `history` is first, since it stores the final answer.
 * - `fit` precedes `diagnosis` and `coverage`, whose results it reads for the model and for each instance.
 * - `coverage` precedes the stages that add evidence, since its warnings are about their joint answer.
 * - `plusCalTexts` and `otherReading` precede the rest, since each text and each reading needs all of them.
 * - `foldOrders` is last, so that the queries of all other stages are answered for every order too.
 */
export const plans = {
  check: [
    history,
    fairnessAdvice,
    fit,
    valueCounts,
    diagnosis,
    sanityChecks,
    coverage,
    disputedValues,
    plusCalTexts,
    otherReading,
    witnesses,
    explanation,
    fairBehaviour,
    badPrefixes,
    undefinedValues,
    hintsFirst,
    checkedFoldsFirst,
    foldOrders,
  ],
  prove: [
    fairnessAdvice,
    valueCounts,
    diagnosis,
    sanityChecks,
    coverage,
    disputedValues,
    plusCalTexts,
    otherReading,
    witnesses,
    fairBehaviour,
    badPrefixes,
    foldOrders,
  ],
  explore: [
    history,
    valueCounts,
    diagnosis,
    sanityChecks,
    coverage,
    disputedValues,
    plusCalTexts,
    otherReading,
    witnesses,
    fairBehaviour,
    badPrefixes,
    foldOrders,
  ],
  simulate: [history, disputedValues, plusCalTexts, otherReading, witnesses, hintsFirst],
  dfs: [disputedValues, plusCalTexts, otherReading],
  induct: [disputedValues, plusCalTexts, otherReading],
  /** A query for Apalache's notion of deadlock. */
  longestBehaviour: [undefinedValues],
  /** For merged jobs. */
  warnings: [disputedValues],
  /** For `talus apalache`, which ends a search as soon as it has its answer. */
  prefixes: [badPrefixes],
  /** `talus test` tries engines for a model, and then completes the answer of the one that it has chosen. */
  testEngine: [plusCalTexts, otherReading, witnesses, fairBehaviour, badPrefixes, foldOrders],
  testAnswer: [sanityChecks, coverage, disputedValues],
  /** Jobs, on a cluster or in a folder, are about one text. Their merged answer is about one set of constants. */
  jobs: [plusCalTexts, otherReading],
  merged: [witnesses, fairBehaviour, badPrefixes],
} as const satisfies Record<string, readonly Stage[]>;
