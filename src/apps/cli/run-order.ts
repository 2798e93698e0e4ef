// The child's side of a supervised run. `run-supervised.ts` sends it a `RunOrder`, the command with its settings, and
// receives the messages that it emits.
import type { Answer, CommandName, Profile } from "../../commands/answer/index.ts";
import type { Options, StepProgress } from "../../commands/api/options.ts";
import { asInterrupted } from "../../commands/api/as-interrupted.ts";
import { earlyWarnings } from "../../commands/api/early-warnings.ts";
import { readSpec } from "../../commands/api/read-spec.ts";
import { scopeOf, type PlannedChecks } from "../../commands/api/scope.ts";
import { hashOf } from "../../commands/suite/inputs.ts";
import { invariant } from "../../base/invariant.ts";
import { restrictDataAccess, type DataAccess } from "../../frontend/model/data-access.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import { reportingHost } from "../../frontend/model/reporting-host.ts";
import { writingHost } from "../../frontend/model/writing-host.ts";
import type { FileHost } from "../../frontend/module/loaded.ts";
import { epochMilliseconds } from "../../runtime/clock.ts";
import { rememberParsed } from "../language/remember-parsed.ts";
import { commands } from "./commands.ts";
import { messagesOf, type Outcome, outcomeOf } from "./outcome.ts";
import type { Settings } from "./settings.ts";
import { type OutFile, profileFiles, profileJson, profileText } from "../../commands/report/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { type HintStore, hintsInFile } from "../../commands/api/hint-stores.ts";

interface Supervisor extends Pick<Options, "signal" | "poll"> {
  readonly emit: (message: RunMessage) => void;
}

/** Caches syntax trees, for a child process that is reused for several runs. */
const parse = rememberParsed();

/** The cache of `induct` in such a child, beside the results that the parent stores. */
const memory = {};

/** Reads the model, runs the command, and returns the formatted answer. */
export async function runOrder(order: RunOrder, { emit, signal, poll }: Supervisor): Promise<Outcome> {
  const { command, settings, kept } = order;
  if (order.access !== undefined) restrictDataAccess(order.access);
  const row = commands[command];
  invariant("ask" in row, "only a command that asks something of a model is supervised");
  const onInput = (path: string, stamp: string): void => emit({ kind: "input", path, stamp });
  const host = order.reportsInputs === true ? reportingHost(hostOf(order), onInput) : hostOf(order);
  const onCompile = (): void => emit({ kind: "compiling" });
  const { model, options: given } =
    row.read === undefined
      ? await readSpec(settings.request, host, { command, options: settings.options, onCompile })
      : { model: await row.read(settings), options: settings.options };
  emit({ kind: "scope", scope: scopeOf(command, model, given) });
  const early = order.warnsEarly === true ? await earlyWarnings(command, model, given) : [];
  if (early.length > 0) emit({ kind: "warnings", text: messagesOf(early, model.sources, order) });
  const format = (answer: Answer): Outcome => outcomeOf(answer, order, epochMilliseconds(), early);
  const onResult = (key: string, text: string): void => emit({ kind: "keep", key, text });
  const { verbose, full, json, html, explain, out } = settings;
  // a function, because the time that is left is computed anew for the explanation
  const currentOptions = (): Options => ({
    ...given,
    timeoutSeconds: secondsLeft(order),
    signal,
    poll,
    onProgress: (progress) => emit({ kind: "step", progress }),
    onNote: (text) => emit({ kind: "note", text }),
    onProfile: (profile) => emit({ kind: "profile", forms: profileForms(profile, model, order) }),
    keptResults: kept && { entries: kept, digest: hashOf, onResult, memory },
    showsOneCounterexample:
      !(verbose || full || json || html || explain) && (out === null || (given.advice ?? "full") !== "full"),
    hints: hintStoreOf(order, emit),
    onDraft: (draft) => emit({ kind: "draft", outcome: format(draft) }),
    onRows: (draft) => emit({ kind: "draft", outcome: format(draft) }),
  });
  const answer = await row.ask(model, currentOptions(), settings);
  const finish = (last: Answer): Outcome =>
    format(signal?.aborted === true && !settings.watch ? asInterrupted(last) : last);
  if (!settings.explain || answer.kind !== "checked") return finish(answer);
  const { explainAnswer } = await import("../../commands/api/explain-with.ts");
  return finish(await explainAnswer(answer, currentOptions()));
}

/** Returns the file of `--hints`, or else the client's memory. Hints are about one model, checked on this machine. */
function hintStoreOf({ settings, hints }: RunOrder, emit: Supervisor["emit"]): HintStore | undefined {
  if (settings.sweep.length > 0 || settings.cluster !== null) return undefined;
  if (settings.hints !== null) return hintsInFile(settings.hints);
  if (hints === undefined) return undefined;
  return { name: "memory", read: () => hints, write: (text) => emit({ kind: "hints", text }) };
}

/** Returns the file system of a run: the disk, overlaid with an editor's unsaved texts. */
function hostOf({ settings, texts, kept }: RunOrder): FileHost {
  const disk = settings.writable.length === 0 ? diskHost() : writingHost(diskHost(), settings.writable);
  const files = texts === undefined ? disk : memoryHost(texts, disk);
  return kept === undefined ? files : { ...files, parse };
}

/** Returns the rest of the time limit, which counts from `startedAt`. It is always positive. */
function secondsLeft({ settings, startedAt }: RunOrder): number | undefined {
  const limit = settings.options.timeoutSeconds;
  return limit === undefined ? undefined : Math.max(0.001, limit - (epochMilliseconds() - startedAt) / 1000);
}

/** The input of the supervised worker. */
export interface RunOrder {
  readonly command: CommandName;
  readonly settings: Settings;
  readonly color: boolean;
  readonly width: number;
  /** See `TextOptions`. */
  readonly ascii?: boolean;
  readonly listsChecks?: boolean;
  readonly startedAt: number; // milliseconds since 1970
  /** Texts by path in place of those of the disk: what an editor has not saved. */
  readonly texts?: Readonly<Record<string, string>>;
  /** Set if the client keeps the results of `induct`: those that it has. */
  readonly kept?: ReadonlyMap<string, string>;
  /** Set if the client keeps hints in memory: those that it has for this model, or else empty. */
  readonly hints?: string | undefined;
  /** Absent: the spec may read any data. */
  readonly access?: DataAccess;
  /** The warnings that need no search are emitted before it, and left out of the outcome's messages. */
  readonly warnsEarly?: boolean;
  /** Each file that the run reads is emitted as an "input". */
  readonly reportsInputs?: boolean;
  /** Set under `--watch`: the `warningKeys` of the last run. Such warnings are only counted. */
  readonly shownWarnings?: readonly string[] | undefined;
}

/** The progress messages of the supervised worker. */
export type RunMessage =
  | { readonly kind: "step"; readonly progress: StepProgress }
  | { readonly kind: "note"; readonly text: string }
  | { readonly kind: "warnings"; readonly text: string }
  | { readonly kind: "input"; readonly path: string; readonly stamp: string }
  /** The partial result to show if the run is cut short. */
  | { readonly kind: "draft"; readonly outcome: Outcome }
  | { readonly kind: "keep"; readonly key: string; readonly text: string }
  | { readonly kind: "hints"; readonly text: string }
  /** Quint's compiler has started. It has ended when the scope is reported. */
  | { readonly kind: "compiling" }
  | { readonly kind: "scope"; readonly scope: PlannedChecks | null }
  /** The partial profile of `--profile`. */
  | { readonly kind: "profile"; readonly forms: ProfileForms };

/** The measurements of `--profile` so far, in each output format. */
export interface ProfileForms {
  readonly text: string;
  readonly json: readonly unknown[];
  readonly files: readonly OutFile[];
}

/** Formats a profile in the child process, so that the supervisor can still show it if the child is killed. */
function profileForms(profile: Profile, model: Model, order: RunOrder): ProfileForms {
  return {
    text: profileText(profile, model, order),
    json: profileJson(profile, model),
    files: order.settings.out === null ? [] : profileFiles(profile, model),
  };
}
