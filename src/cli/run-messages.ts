import type { CommandName } from "../answer/index.ts";
import type { Leftover } from "../base/leftover.ts";
import type { Span } from "../base/span.ts";
import type { StepProgress } from "../engines/report.ts";
import type { Settings } from "./settings.ts";
import type { Outcome } from "./outcome.ts";
import type { ProfileForms } from "./profile-forms.ts";
import type { Scope } from "./scope-of.ts";

/** What the checking thread is started with. */
export interface RunOrder {
  readonly command: CommandName;
  readonly options: Settings;
  readonly color: boolean;
  readonly width: number;
  readonly startedAt: number; // milliseconds since 1970
  /** Texts by path in place of those of the disk: what an editor has not saved. */
  readonly texts?: Readonly<Record<string, string>>;
}

/** From the main thread to the checking thread. */
export type RunRequest = { readonly kind: "interrupt" };

/** From the checking thread to the main thread; `outcome`, `too-deep` (the call stack was full) or `bug` is the
 *  last. */
export type RunMessage =
  | { readonly kind: "step"; readonly progress: StepProgress }
  | { readonly kind: "note"; readonly text: string }
  /** What to show where the run is cut short from now on, and after which time it is. */
  | { readonly kind: "draft"; readonly outcome: Outcome; readonly milliseconds: number }
  | { readonly kind: "scope"; readonly scope: Scope | null }
  /** What `--profile` has measured so far. */
  | { readonly kind: "profile"; readonly forms: ProfileForms }
  /** What has to be removed where the thread cannot do so itself. */
  | { readonly kind: "leftover"; readonly leftover: Leftover; readonly exists: boolean }
  | { readonly kind: "outcome"; readonly outcome: Outcome }
  | { readonly kind: "too-deep" }
  | { readonly kind: "bug"; readonly message: string; readonly stack: string; readonly span: Span | null };
