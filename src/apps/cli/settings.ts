import type { PlainUserOptions } from "../../commands/api/options.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";

/** A parsed command line. `request` and `options` hold only what was written, and go whole to the API. */
export interface Settings extends ClientSettings {
  readonly request: ModelRequest;
  readonly options: PlainUserOptions;
  /** A warning for each given option that has no effect. */
  readonly ignored: readonly Diagnostic[];
}

/** The part of the settings that one option or operand sets. */
export interface Changes extends Partial<ClientSettings> {
  readonly request?: Partial<ModelRequest>;
  readonly options?: PlainUserOptions;
}

/** The settings of the client itself: which function of the API it calls, and how it presents the answer. A field
 *  without a comment holds the option of the same name; see the tables in `options/`. */
interface ClientSettings {
  /** The operands that are not a spec: the paths of `test`, the folder of `split` and `merge`, the job file of
   *  `run-job`, or the queue address of `worker`. */
  readonly paths: readonly string[];
  /** The operand of `eval`. */
  readonly expression: string;
  /** The operands of `step` that are not files. */
  readonly steps: readonly string[];
  readonly state: number | undefined;
  /** Combinations of constants; empty without a sweep. */
  readonly sweep: readonly (readonly string[])[];
  /** The address of a queue. */
  readonly cluster: string | null;
  readonly simulate: boolean;
  readonly stdin: boolean;
  readonly explain: boolean;
  /** Directories below which the spec may write files. */
  readonly writable: readonly string[];
  /** Further directories whose data files the specs of `mcp` may read. */
  readonly allowRead: readonly string[];
  readonly allowEnvironment: boolean;
  readonly hints: string | null;
  readonly out: string | null;
  readonly junit: string | null;
  readonly update: boolean;
  readonly fresh: boolean;
  readonly requireComplete: boolean;
  readonly watch: boolean;
  readonly coverage: boolean;
  readonly markdown: boolean;
  readonly full: boolean;
  readonly html: boolean;
  readonly open: boolean;
  readonly json: boolean;
  readonly quiet: boolean;
  readonly verbose: boolean;
  /** The arguments as they were written, for advice that repeats them; empty if no command line was. */
  readonly words: readonly string[];
}

/** The settings of a command line without operands and options. */
export const noSettings: Settings = {
  request: { spec: "", libraries: [] },
  options: {},
  ignored: [],
  paths: [],
  expression: "",
  steps: [],
  state: undefined,
  sweep: [],
  cluster: null,
  simulate: false,
  stdin: false,
  explain: false,
  writable: [],
  allowRead: [],
  allowEnvironment: false,
  hints: null,
  out: null,
  junit: null,
  update: false,
  fresh: false,
  requireComplete: false,
  watch: false,
  coverage: false,
  markdown: false,
  full: false,
  html: false,
  open: false,
  json: false,
  quiet: false,
  verbose: false,
  words: [],
};

/** Applies the changes. `request` and `options` are merged field by field. */
export function withChanges(settings: Settings, changes: Changes): Settings {
  return {
    ...settings,
    ...changes,
    request: { ...settings.request, ...changes.request },
    options: { ...settings.options, ...changes.options },
  };
}
