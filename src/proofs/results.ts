// The provers' share of an answer.
import type { Certificate } from "./certificate/invariant/certificate-module.ts";

/** The certificate of a temporal property, or of a part of it. `proves` is the name of the property. */
export type LivenessCertificate = Certificate & { readonly proves: string };

/** An inductive invariant that is too weak for the properties. */
export interface Learned {
  /** A name that the spec does not use, and the conjuncts in TLA+. They give each variable a type. */
  readonly name: string;
  readonly conjuncts: readonly string[];
  /** The lemmas given by option that are not among them. */
  readonly unproved: readonly string[];
  /** A counterexample to induction: a step that violates `property`, although it starts in a state that satisfies these
   *  conjuncts and all invariants. Its values are TLA+ text. */
  readonly blocked: {
    readonly property: string;
    readonly action: string;
    readonly before: Readonly<Record<string, string>>;
    /** The variables that change. */
    readonly after: Readonly<Record<string, string>>;
  } | null;
}
