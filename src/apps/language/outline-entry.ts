import type { Span } from "../../base/span.ts";

/** A part of a text that has a name. */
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
  /** All of it, and its name alone. */
  readonly span: Span;
  readonly at: Span;
  readonly children: readonly OutlineEntry[];
}
