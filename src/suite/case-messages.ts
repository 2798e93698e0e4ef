import type { EngineName } from "../answer/index.ts";
import type { ModelRequest } from "../model/index.ts";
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

/** Its messages; all but a draft end it. */
export type CaseMessage =
  | { readonly kind: "found"; readonly run: CaseRun }
  /** The result to use if time or memory runs out while the size of the model is measured. */
  | { readonly kind: "draft"; readonly run: CaseRun }
  /** The earlier proof stands. */
  | { readonly kind: "confirmed" }
  | { readonly kind: "too-deep" }
  | { readonly kind: "bug"; readonly message: string };
