import type { EngineName } from "../../answer/index.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import type { CaseRun } from "./run-case.ts";

/** Data that the thread of one model starts with. */
export interface CaseOrder {
  readonly request: ModelRequest;
  /** Null: `explore`, and if that does not finish, `bounded`. */
  readonly engine: EngineName | null;
  readonly length: number | null;
  readonly walks: number | null;
  /** For each engine. */
  readonly timeoutSeconds: number;
  readonly memoryMegabytes: number;
  /** An earlier proof of the same texts: where its certificate still holds, nothing else is asked. */
  readonly earlier: CaseRun | null;
}

/** Its result; "confirmed": the earlier proof stands. */
export type CaseResult = CaseRun | "confirmed";
