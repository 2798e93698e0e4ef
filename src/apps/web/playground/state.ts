// The state of the playground, and its transitions, as one pure function. The components draw a `State` and dispatch
// `Action`s; the hooks in `use-*` connect it to the engine, the storage and the address bar.
import type { JsonDiagnostic } from "../../../core/diagnostic/index.ts";
import { findModel } from "../../../frontend/model/find-model.ts";
import { memoryHost } from "../../../frontend/model/memory-host.ts";
import { editOrPaste, isGenerated, withConfig, withGeneratedConfig } from "./generated-config.ts";
import type { Command, RunProgress, RunResult } from "./queries.ts";
import { addFiles, type Draft, type Files, isSameDraft, modulesIn, type Workspace } from "./workspace.ts";

export interface Example {
  readonly title: string;
  /** A one-line description of the example. */
  readonly description: string;
  readonly draft: Draft;
}

/** A workspace from the time it is opened until another replaces it. */
export interface Project {
  readonly id: string;
  readonly workspace: Workspace;
  /** It has changed since it was opened, so its text may exist nowhere else. */
  readonly isEdited: boolean;
}

/** A command, and how far it has got. */
export interface Run {
  /** Counts the runs. Reports about an earlier one are dropped. */
  readonly id: number;
  readonly command: Command;
  /** The model that it checks. */
  readonly draft: Draft;
  readonly phase: "running" | "stopping" | "ended";
  readonly progress: RunProgress;
  /** Sentences that stay on the screen, such as that Z3 is missing. */
  readonly notes: readonly string[];
  /** Null until it has ended. */
  readonly result: RunResult | null;
}

export interface State {
  readonly examples: readonly Example[];
  readonly project: Project;
  /** The draft that the link in the address bar stands for; null if the address must have no link. */
  readonly linked: Draft | null;
  /** `back` is the project that has just been replaced. */
  readonly notice: { readonly text: string; readonly back?: Project } | null;
  /** The diagnostics of the files, or why the checker cannot give them. */
  readonly findings: readonly JsonDiagnostic[] | string;
  /** Why the browser does not keep the edits; null if it does. */
  readonly storageFailure: string | null;
  readonly run: Run | null;
  readonly runCount: number;
  /** Counts the opened projects. Each starts a new undo history. */
  readonly openCount: number;
}

export type Action =
  /** The user has changed the text of the active file. */
  | { readonly kind: "edit"; readonly text: string }
  /** Any other operation of `workspace.ts`. */
  | { readonly kind: "change"; readonly change: (workspace: Workspace) => Workspace }
  | { readonly kind: "open"; readonly project: Project }
  /** `draft` is a phrase if the link cannot be read. */
  | { readonly kind: "open link"; readonly draft: Draft | string; readonly id: string }
  | { readonly kind: "open files"; readonly files: Files; readonly notices: readonly string[] }
  | { readonly kind: "share"; readonly draft: Draft }
  | { readonly kind: "notice"; readonly text: string | null }
  | { readonly kind: "generate again"; readonly id: string }
  /** The engine has written the configuration for the draft `from`; null if its spec has errors. */
  | { readonly kind: "generated"; readonly from: Draft; readonly text: string | null }
  | { readonly kind: "analysed"; readonly findings: State["findings"] }
  | { readonly kind: "stored"; readonly failure: string | null }
  | { readonly kind: "start"; readonly command: Command }
  | { readonly kind: "stop" }
  | RunReport;

export type RunReport = { readonly run: number } & (
  | { readonly kind: "configured"; readonly draft: Draft }
  | { readonly kind: "progress"; readonly progress: RunProgress }
  | { readonly kind: "note"; readonly text: string }
  | { readonly kind: "ended"; readonly result: RunResult }
);

export const projectOf = (draft: Draft | Workspace, id: string): Project => ({
  id,
  workspace: withConfig({ active: draft.spec, ...draft }),
  isEdited: false,
});

export function initialState(examples: readonly Example[], project: Project): State {
  return {
    examples,
    project,
    linked: null,
    notice: null,
    findings: [],
    storageFailure: null,
    run: null,
    runCount: 0,
    openCount: 0,
  };
}

/** Returns the state after an action. */
export function reduce(state: State, action: Action): State {
  const { examples, project, run } = state;
  const { workspace } = project;
  switch (action.kind) {
    case "edit": {
      const isSupplied = (text: string): boolean => examples.some(({ draft }) => draft.files[draft.config] === text);
      return changed(state, editOrPaste(workspace, action.text, isSupplied));
    }
    case "change":
      return changed(state, action.change(workspace));
    case "open":
      return opened(state, action.project);
    case "open link":
      return withLink(state, action.draft, action.id);
    case "open files": {
      const notice = action.notices.length === 0 ? null : { text: action.notices.join(" ") };
      if (Object.keys(action.files).length === 0) return { ...state, notice };
      // a spec replaces an unedited example, but joins the user's own files
      const replaces = exampleOf(state) !== undefined && modulesIn(action.files).length > 0;
      return { ...changed(state, addFiles(replaces ? { ...workspace, files: {} } : workspace, action.files)), notice };
    }
    case "share":
      return { ...state, linked: isSameDraft(action.draft, workspace) ? action.draft : null };
    case "notice":
      return { ...state, notice: action.text === null ? null : { text: action.text } };
    case "generate again": {
      // a new project, so that the user's configuration stays among the recent files
      const next = withGeneratedConfig({ ...workspace, active: workspace.config }, null);
      const generated = { id: action.id, workspace: next, isEdited: true };
      const notice = { text: `Replaced ${workspace.config} by a generated configuration.`, back: project };
      return { ...state, project: generated, linked: null, notice };
    }
    case "generated":
      if (!isSameDraft(action.from, workspace) || !isGenerated(workspace, workspace.config)) return state;
      return { ...state, project: { ...project, workspace: withGeneratedConfig(workspace, action.text) } };
    case "analysed":
      return { ...state, findings: action.findings };
    case "stored":
      return action.failure === state.storageFailure ? state : { ...state, storageFailure: action.failure };
    case "start": {
      if (isRunning(state)) return state;
      const id = state.runCount + 1;
      const started = { id, command: action.command, draft: workspace, progress: {}, notes: [], result: null };
      return { ...state, runCount: id, run: { ...started, phase: "running" } };
    }
    case "stop":
      return run?.phase === "running" ? { ...state, run: { ...run, phase: "stopping" } } : state;
    default:
      return run?.id === action.run && run.phase !== "ended" ? { ...state, run: reported(run, action) } : state;
  }
}

function reported(run: Run, report: RunReport): Run {
  switch (report.kind) {
    case "configured":
      return { ...run, draft: report.draft };
    case "progress":
      return { ...run, progress: { ...run.progress, ...report.progress } };
    case "note":
      return { ...run, notes: [...new Set([...run.notes, report.text])] };
    case "ended":
      return { ...run, phase: "ended", result: report.result };
  }
}

/** Applies an operation of the user to the current project. */
function changed(state: State, next: Workspace): State {
  const workspace = withConfig(next);
  const { project } = state;
  if (isSameDraft(workspace, project.workspace)) return { ...state, project: { ...project, workspace } };
  return { ...state, project: { ...project, workspace, isEdited: true }, linked: null };
}

/** Replaces the current project, and offers the way back to it unless it is an example. */
function opened(state: State, project: Project): State {
  const back = state.project;
  const notice =
    exampleOf(state) === undefined ? { text: `Opened ${project.workspace.spec} in place of your files.`, back } : null;
  return { ...state, project, notice, linked: null, findings: [], run: null, openCount: state.openCount + 1 };
}

function withLink(state: State, draft: Draft | string, id: string): State {
  const { workspace } = state.project;
  if (typeof draft === "string")
    return { ...state, linked: workspace, notice: { text: `The link ${draft}. Showing ${workspace.spec} instead.` } };
  // a link without a configuration means the files that the command line would find
  const { spec, config } = findModel(draft.spec, draft.config || null, memoryHost(draft.files));
  const project = projectOf({ ...draft, spec, config: config ?? "" }, id);
  // a reload finds the link of the files that the tab already has
  return { ...(isSameSource(project.workspace, workspace) ? state : opened(state, project)), linked: draft };
}

/** Like `isSameDraft`, but two generated configurations count as equal. */
function isSameSource(a: Draft, b: Draft): boolean {
  const source = (draft: Draft): Draft => (isGenerated(draft, draft.config) ? withGeneratedConfig(draft, null) : draft);
  return isSameDraft(source(a), source(b));
}

export const isRunning = ({ run }: State): boolean => run !== null && run.phase !== "ended";

/** Whether the files or the settings differ from those of the last run. */
export const isStale = ({ run, project }: State): boolean => run !== null && !isSameDraft(run.draft, project.workspace);

/** Returns the example that the workspace is, whatever its length. */
export function exampleOf({ examples, project: { workspace } }: State): Example | undefined {
  return examples.find(({ draft }) => isSameDraft({ ...draft, length: workspace.length }, workspace));
}

/** Returns the names of the files whose text would be lost by opening `added`. */
export function overwrittenBy(state: State, added: Files): readonly string[] {
  const { workspace } = state.project;
  if (exampleOf(state) !== undefined) return [];
  return Object.keys(added).filter(
    (file) =>
      Object.hasOwn(workspace.files, file) && workspace.files[file] !== added[file] && !isGenerated(workspace, file),
  );
}
