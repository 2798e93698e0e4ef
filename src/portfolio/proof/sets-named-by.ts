import type { Problem } from "../../core/ir/ir.ts";
import { printValue } from "../../core/value/index.ts";
import type { ProofResult } from "../../engines/prover/prove-options.ts";
import { freeSets } from "../../eval/first-order/free-sets.ts";

/** Returns the spec's free sets of strings that have an element in the certificate, which thereby fixes their size. */
export function setsNamedBy({ details: { certificate } }: ProofResult, { program }: Problem): readonly string[] {
  return freeSets(program)
    .filter(({ elements }) => elements.some((v) => typeof v === "string" && certificate?.text.includes(printValue(v))))
    .map(({ name }) => name);
}
