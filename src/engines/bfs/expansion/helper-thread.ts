// How a search gets its threads. The caller supplies the functions that start them, since that depends on the platform.
import type { MessagePort } from "node:worker_threads";
import type { Aspect } from "../../shared/states/aspect.ts";
import type { SharedMemory } from "../../shared/states/shared-search.ts";
import type { Fingerprints } from "../../shared/states/state-identity.ts";
import type { Orbits } from "../../shared/symmetry/detected-orbits.ts";
import type { SetMemory } from "../store/fingerprint-set.ts";

/** A thread that serves a search on the other end of `port`. */
export interface HelperThread {
  readonly port: MessagePort;
  /** Rejected when the thread fails. */
  readonly failure: Promise<never>;
  readonly end: () => Promise<void>;
}

/** Makes the thread for a helper; null where a search is to stay in one thread. */
export type StartHelper = (start: HelperStart) => HelperThread;

/** The initial data of a helper thread, besides the problem. */
export interface HelperStart {
  readonly thread: number;
  readonly threads: number;
  readonly memory: SharedMemory;
  /** The memory of the search's `ThreadGrant`, if it has one. */
  readonly grant: Int32Array | undefined;
  readonly set: SetMemory;
  readonly seed: number;
  readonly aspect: Aspect;
  readonly addedToView?: readonly number[];
  readonly orbits?: Orbits;
  readonly usesTwins?: boolean;
  /** Whether steps are wanted. */
  readonly eagerThreads?: boolean;
  readonly wantsGraph: boolean;
  /** See `ExplorerParts`. */
  readonly firstNumber?: number;
  readonly maxViolations: number | undefined;
  readonly dropsChecks: boolean;
  /** See `StateStore`. */
  readonly maxOutputBytes: number;
  readonly maxDictionarySize: number;
  /** See `withEvaluationLimit`. */
  readonly evaluationSeconds: number | null;
  readonly recordsDataFiles: boolean;
  /** See `Checkpoint`. */
  readonly fingerprints?: Fingerprints;
  readonly hashSeed?: number;
}

/** The settings of a helper of the compiled search that reads the spec. */
export interface InvariantStart extends Pick<HelperStart, "aspect" | "orbits" | "seed" | "addedToView" | "usesTwins"> {
  readonly memoryBytes: number;
}
