import type { Config } from "../config/config.ts";
import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import type { Dialect, Problem } from "../../core/ir/ir.ts";
import type { Lowered } from "../lower/lowered.ts";
import type { FileHost } from "../module/loaded.ts";
import type { Divergence, TextChoice } from "../module/parse-file.ts";
import type { Algorithm } from "../../core/trace/index.ts";
import type { ModelFiles } from "./find-model.ts";
import type { QuintSpec } from "../../core/trace/quint-notation.ts";
import type { Types } from "../../core/trace/type.ts";

/** The inputs of a model. Only `spec` is required; the configuration supplies whatever else is omitted. */
export interface ModelRequest extends TextChoice {
  /** Path of the root module; `.tla` may be left out. Empty: there is no spec, only expressions over the standard
   *  modules. */
  readonly spec: string;
  /**
   * Path of the TLC configuration, or of a `.launch` file of the Toolbox. Default: `X.cfg` next to `X.tla`, else
   * `MCX.tla` with `MCX.cfg`, else a CONFIG section of the spec, else none.
   */
  readonly config?: string;
  /** The main module of a Quint spec. Absent: Quint's default. */
  readonly main?: string;
  /** Set for a Quint spec once it is translated: the host's file with its `Translation`. */
  readonly translation?: string;
  /** With `translation`: the options that were built into it, as `name=value`, for commands that repeat the run. */
  readonly translatedOptions?: readonly string[];
  /** With `translation`: the TLA+ name and the Quint text of each witness, as `name=text`. */
  readonly translatedWitnesses?: readonly string[];
  /** Directories with more modules, searched after that of the spec. */
  readonly libraries?: readonly string[];
  /**
   * Constants that override those of the configuration: `N = 3`, `Node = {n1, n2}`, `N <- Three`. A value is either a
   * configuration value or an expression in the scope of the root module.
   */
  readonly constants?: readonly string[];
  /** Names of the spec, or expressions in the scope of its root module, that replace INIT, NEXT, the invariants and the
   *  PROPERTIES of the configuration. */
  readonly init?: string;
  readonly next?: string;
  readonly invariants?: readonly string[];
  readonly properties?: readonly string[];
  /** State constraints, by name or as expressions, in addition to the CONSTRAINTS of the configuration. */
  readonly constraints?: readonly string[];
  /** A predicate, by name or as an expression, that fixes the constants that the configuration leaves open. */
  readonly constantInit?: string;
  /** False: a state without a successor is not an error. Default: as the configuration says, or else true. */
  readonly deadlock?: boolean;
  /**
   * Use the `@type` annotations of the variables to write ITF traces, as Apalache does, and to type a `Gen` whose uses
   * do not determine its type. Default false.
   */
  readonly typedItf?: boolean;
  /** Write ITF that the Rust crate `itf` and `itf-py` accept. */
  readonly portableItf?: boolean;
  /** A trace page also contains the data files that the spec has read. Default false. */
  readonly embedsData?: boolean;
  /** Ignore CONSTRAINT, ACTION_CONSTRAINT, SYMMETRY, VIEW, ALIAS and POSTCONDITION, as Apalache does. Default false. */
  readonly unrestricted?: boolean;
  /** Ignore SYMMETRY, VIEW, POSTCONDITION, _POSSIBLE and _PERIODIC, for a query about all behaviours. Default false. */
  readonly onlyBehaviours?: boolean;
  /** Ignore _POSSIBLE, which another query decides. Default false. */
  readonly omitsPossible?: boolean;
  /** If the configuration names no behaviour spec, take Spec before Init and Next. Default: only for liveness. */
  readonly prefersSpec?: boolean;
  /** `x'` in the initial predicate means `x`, as in Apalache. Default false: it is an error. */
  readonly primedInit?: boolean;
  /** `Guess` of the module Apalache is CHOOSE, as for TLC. Default false: it is a free choice. */
  readonly deterministicGuess?: boolean;
  /**
   * Compute the values of one tool for negative operands of a division and for repeated keys; "quint" is its simulator.
   * Default: TLA+ rounds down, and a Quint spec must pass with the values of both "quint" and "apalache".
   */
  readonly dialect?: Dialect;
  /** @internal The strings of another model's `StringOrder`, which a generated module keeps. */
  readonly rankedStrings?: readonly string[];
  /** @internal See `StringOrder`. */
  readonly reversesComputed?: boolean;
  /** The values of `TLCGet("-Dname")`, each as `name=value`. Default: none is set. */
  readonly systemProperties?: readonly string[];
  /** Set by `mutate`: identifies the change to apply to Next or fairness. See `keyOf` in mutation/operators.ts. */
  readonly mutation?: string;
  /** With `mutation`: a reachable step that only the original or only the mutant allows is an error. */
  readonly comparesSteps?: boolean;
}

/**
 * A spec with its configuration, as far as both could be read. Every command takes one, and reports its errors if it
 * has any.
 */
export interface Model {
  readonly request: ModelRequest;
  /** The name of the root module, or its path as given if it could not be read. */
  readonly name: string;
  /** The paths of the spec and the configuration. */
  readonly files: ModelFiles;
  readonly config: Config | null;
  /** The root module and all modules that it uses, each once; empty if one has errors. */
  readonly modules: readonly { readonly name: string; readonly file: string }[];
  /** The spec as IR, with all names resolved. Null if the spec has errors. */
  readonly lowered: Lowered | null;
  /**
   * Texts of the request that are expressions, not names; `lowered` has a definition for each, with the text as its
   * name.
   */
  readonly expressions: readonly string[];
  /** Texts of all files that were read, and of the expressions of the request, by the `file` of spans. */
  readonly sources: Sources;
  /** The PlusCal algorithms in these files. */
  readonly algorithms: readonly Algorithm[];
  /** The files in which the algorithm and its translation differ. */
  readonly divergences?: readonly Divergence[];
  /** The annotated types, if the request has `typedItf`. */
  readonly types?: Types;
  /** Set if the spec is written in Quint. */
  readonly quint?: QuintSpec;
  /** @internal Where Quint's tools may compute different values, if the request names no dialect. */
  readonly disputes?: readonly Diagnostic[];
  /** A problem over `lowered` that replaces the one of the request. */
  readonly problem?: Problem;
  /** Errors, warnings and notes about the spec and the configuration. */
  readonly diagnostics: readonly Diagnostic[];
  /** The host for further files, such as data that the spec reads. */
  readonly host: FileHost;
  /**
   * Every file that was requested from the host so far; null if it was missing. Another thread reads the same model
   * from these.
   */
  readonly texts: ReadonlyMap<string, string | null>;
}
