import type { EngineName, ProofEngineName } from "../../answer/engine-names.ts";
import type { LongSearchOptions } from "./long-search-options.ts";
import type { Operands } from "./operands.ts";
import type { Options } from "../../api/options.ts";

/** The command line of a run, checked and with defaults. `Infinity` never occurs; absent limits are null. */
export interface Settings extends Operands {
  readonly spec: string;
  /** Of `trace`: steps that the log may leave out before each line. */
  readonly unlogged: number;
  readonly fields: Options["fields"];
  readonly actors: Options["actors"];
  /** Of `trace`: the log comes line by line. */
  readonly stdin: boolean;
  readonly config: string | null;
  readonly libraries: readonly string[];
  readonly constants: readonly string[];
  /** Of `check` and `split`: combinations of further constants; none without a sweep. */
  readonly sweep: readonly (readonly string[])[];
  readonly init: string | null;
  readonly next: string | null;
  readonly invariants: readonly string[] | null;
  readonly temporal: readonly string[] | null;
  readonly safety: readonly string[] | null;
  readonly constantInit: string | null;
  readonly deadlock: boolean; // false: --no-deadlock was given
  readonly length: number;
  /** Of `check` and `split`: an error beyond `length` is the verdict. True also where no `--length` was written. */
  readonly beyondLength: boolean;
  /** What `--length` says to `induct`: states in a row that the invariant is assumed in. */
  readonly assumed: number;
  readonly crossCheck: boolean;
  readonly maxErrors: number;
  readonly view: string | null;
  /** Of `explore`: the greatest number of steps, null for all. */
  readonly depth: number | null;
  /** Of `explore`. */
  readonly longSearch?: LongSearchOptions;
  readonly workers: number | null;
  /** Of `check`; null for all. */
  readonly strategies: readonly ProofEngineName[] | null;
  readonly engines: readonly EngineName[] | null;
  /** Of `explore`: walks in place of the search. */
  readonly simulate: boolean;
  /** Of `simulate`. */
  readonly walks: number | undefined;
  readonly uniform: boolean;
  readonly walkLength: number;
  readonly coverage: boolean;
  readonly profile: boolean;
  /** Explain the first counterexample, too. */
  readonly explain: boolean;
  /** Of `explain`: print Markdown. */
  readonly markdown: boolean;
  /** Of `compare`: the class path of TLC, null where it is not given. */
  readonly tlc: string | null;
  readonly timeoutSeconds: number | null;
  readonly memoryMegabytes: number | null;
  readonly solver: string;
  readonly encoding: string;
  readonly seed: number;
  /** Of `check`: the address of a queue. */
  readonly cluster: string | null;
  readonly acceptOtherBuilds: boolean;
  /** For `mcp`: more folders whose data specs may read, and whether they may read environment variables. */
  readonly allowRead: readonly string[];
  readonly allowEnvironment: boolean;
  /** Of `split`: the inductive invariant that the jobs are about; null: they are those of a check. */
  readonly induct: readonly string[] | null;
  /** Of `split`: jobs for each engine. */
  readonly parts: number;
  readonly continue: boolean;
  /** Of `tests`. */
  readonly cover: Options["goal"];
  readonly format: string;
  /** All variables in every state of a trace. */
  readonly full: boolean;
  readonly out: string | null;
  readonly typedItf: boolean;
  /** Directories below which the spec may write files. */
  readonly writable: readonly string[];
  /** Whether traces are written as pages, and the first one is opened. */
  readonly html: boolean;
  readonly open: boolean;
  readonly graph: boolean;
  /** Of `test`. */
  readonly update: boolean;
  readonly fresh: boolean;
  readonly watch: boolean;
  readonly junit: string | null;
  /** Write over a configuration, or a translation changed by hand. */
  readonly force: boolean;
  readonly json: boolean;
  readonly quiet: boolean;
  readonly mutant?: number;
  readonly threshold?: number;
  readonly debug: boolean;
}
