import type { CommandName } from "../../answer/index.ts";
import type { Settings } from "./settings.ts";
import type { Outcome } from "./outcome.ts";
import type { ProfileForms } from "./profile-forms.ts";
import type { DataAccess } from "../../frontend/model/data-access.ts";
import type { StepProgress } from "../../api/options.ts";
import type { Scope } from "../../api/scope.ts";

/** The input of the supervised worker. */
export interface RunOrder {
  readonly command: CommandName;
  readonly settings: Settings;
  readonly color: boolean;
  readonly width: number;
  readonly startedAt: number; // milliseconds since 1970
  /** Texts by path in place of those of the disk: what an editor has not saved. */
  readonly texts?: Readonly<Record<string, string>>;
  /** Set if the client keeps the results of `induct`: those that it has. */
  readonly kept?: ReadonlyMap<string, string>;
  /** Absent: the spec may read any data. */
  readonly access?: DataAccess;
}

/** What the supervised worker reports before its outcome. */
export type RunMessage =
  | { readonly kind: "step"; readonly progress: StepProgress }
  | { readonly kind: "note"; readonly text: string }
  /** What to show where the run is cut short from now on. */
  | { readonly kind: "draft"; readonly outcome: Outcome }
  | { readonly kind: "keep"; readonly key: string; readonly text: string }
  /** Quint's compiler has started. It has ended when the scope is reported. */
  | { readonly kind: "compiling" }
  | { readonly kind: "scope"; readonly scope: Scope | null }
  /** What `--profile` has measured so far. */
  | { readonly kind: "profile"; readonly forms: ProfileForms };
