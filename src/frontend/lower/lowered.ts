import type { Span } from "../../base/span.ts";
import type { DefId, Definition, Program } from "../../core/ir/ir.ts";
import type { ConstantAssignment, ConstantReplacement } from "../config/config.ts";

/** The program, and the names of the root module's scope for the config and the command line to refer to. */
export interface Lowered {
  readonly program: Program;
  /** The definition a user means by `name` in the root module ("Inv", "I!Inv"), or null. */
  find(name: string): Definition | null;
  /** All such names, for "did you mean". */
  readonly names: readonly string[];
  /** The canonical names that are LOCAL in the root module, or come from a LOCAL INSTANCE. */
  readonly localNames: ReadonlySet<string>;
  /** Names that theorems of the spec say are true in every state. */
  readonly theorems: readonly string[];
  /** The names of the theorems themselves, in all modules. */
  readonly theoremNames: ReadonlySet<string>;
  /** CONSTANTs that the config leaves without a value. Their definitions fail when evaluated; see
   *  `missingConstants`. */
  readonly unassignedConstants: readonly UnassignedConstant[];
  /** The definitions that stand for a CONSTANT or for an overridden operator, each with its name. */
  readonly constants: ReadonlyMap<DefId, string>;
  /** The labels, such as `Send::`, with the spans of their expressions. The IR has none. */
  readonly labels: readonly { readonly name: string; readonly span: Span }[];
  readonly overridden: readonly Overridden[];
  /** Whether the `@` of some EXCEPT is primed, or may be evaluated in other states by `\cdot` or ENABLED. */
  readonly primesAt?: boolean;
  /** The ASSUMEs of instantiated modules, which TLC does not check. Their `definitions` continue those of `program`, and
   *  are kept out of it so that no engine sees them. */
  readonly instances: {
    readonly assumptions: readonly InstanceAssumption[];
    /** These, the ASSUMEs of instances with parameters or inside a LET, and every AXIOM. */
    readonly unchecked: readonly DefId[];
    readonly definitions: readonly Definition[];
  };
}

/** A definition that an entry of the configuration overrides. */
export interface Overridden {
  readonly entry: ConstantAssignment | ConstantReplacement;
  /** The module that defines it. */
  readonly module: string;
  /** The definition after `<-`; null for a value or a standard operator. */
  readonly replacement: DefId | null;
  /** Its copies in instances, which the entry leaves unchanged. */
  readonly originals: readonly DefId[];
}

export interface InstanceAssumption {
  readonly module: string;
  readonly definition: DefId;
  /** The INSTANCE statements that lead to it, outermost first. */
  readonly through: readonly Span[];
}

/** A CONSTANT of the root module without a value, and the definition that stands for it. */
export interface UnassignedConstant {
  readonly definition: DefId;
  readonly name: string;
  readonly arity: number;
  readonly span: Span;
}
