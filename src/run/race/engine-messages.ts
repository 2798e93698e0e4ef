import type { Checked, EngineName } from "../../answer/index.ts";
import type { Leftover } from "../../base/leftover.ts";
import type { StepProgress } from "../../engines/report.ts";
import type { ModelCopy } from "../../model/index.ts";
import type { EngineOptions } from "../engines.ts";

/** What the thread of an engine is started with: the model and the question. */
export interface EngineOrder {
  readonly engine: EngineName;
  readonly model: ModelCopy;
  readonly options: PlainOptions;
}

/** Options that can be sent to another thread. */
export type PlainOptions = Omit<
  EngineOptions,
  "signal" | "onProgress" | "onNote" | "onProfile" | "onDraft" | "onBound" | "poll"
>;

/** An answer without what every thread makes again from the model. */
export type SentAnswer = Omit<Checked, "model" | "problem" | "shown">;

/** From the thread of an engine; `answer`, `too-deep` (the call stack was full) or `bug` is the last. */
export type EngineMessage =
  | { readonly kind: "step"; readonly progress: StepProgress }
  | { readonly kind: "note"; readonly text: string }
  | { readonly kind: "leftover"; readonly leftover: Leftover; readonly exists: boolean }
  | { readonly kind: "thread"; readonly thread: number } // its number in Linux
  | { readonly kind: "bound"; readonly answer: SentAnswer } // see `onBound`; the engine goes on
  | { readonly kind: "answer"; readonly answer: SentAnswer }
  | { readonly kind: "too-deep" }
  | { readonly kind: "bug"; readonly message: string };
