import type { Span } from "../../base/span.ts";

/** A named part of a file, as shown in the outline. */
export interface OutlineEntry {
  readonly kind:
    | "module"
    | "constant"
    | "variable"
    | "operator"
    | "function"
    | "instance"
    | "theorem"
    | "assumption"
    | "algorithm"
    | "process"
    | "procedure"
    | "macro"
    | "label";
  readonly name: string;
  /** `span` covers the whole entry, and `at` only its name. */
  readonly span: Span;
  readonly at: Span;
  readonly children: readonly OutlineEntry[];
}
