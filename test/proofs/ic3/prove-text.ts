import { Budget } from "../../../src/runtime/index.ts";
import { assemble } from "../../../src/frontend/config/assemble.ts";
import { parseConfig } from "../../../src/frontend/config/parse-config.ts";
import { certificateConfig } from "../../../src/proofs/certificate/validate/certificate-config.ts";
import { recheckCertificate } from "../../../src/proofs/certificate/validate/recheck-certificate.ts";
import type { InductReport } from "../../../src/proofs/induction/check-inductive.ts";
import type { Certificate } from "../../../src/proofs/certificate/invariant/certificate-module.ts";
import type { ProofResult, Turn } from "../../../src/proofs/task.ts";
import { prove } from "../../../src/proofs/provers/ic3/prove.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import type { Problem } from "../../../src/core/ir/ir.ts";
import { lower } from "../../../src/frontend/lower/lower.ts";
import type { Lowered } from "../../../src/frontend/lower/lowered.ts";
import { load } from "../../../src/frontend/module/load.ts";
import type { FileHost } from "../../../src/frontend/module/loaded.ts";
import { type WithVerdict, withVerdict } from "../../with-verdict.ts";

/** A spec as text, read as the command reads it, and what `talus prove` does with it. */
export interface Proving {
  readonly problem: Problem;
  /** `turns`: the ways to bound the variables, from the initial states on. `induction`: the greatest k of k-induction, before IC3; by default IC3 alone. `check`: checks certificates
   *  instead of `recheck`. */
  readonly prove: (
    turns?: readonly Turn[],
    induction?: number,
    check?: Proving["recheck"],
  ) => Promise<WithVerdict<ProofResult>>;
  /** What `prove` has told its reporter. */
  readonly notes: readonly string[];
  /** Checks a certificate from its text, whatever it says. */
  readonly recheck: (certificate: Certificate) => Promise<InductReport>;
}

/** Reads a module text and a config text; throws with all diagnostics if there are errors. */
export function provingOf(text: string, configText: string): Proving {
  const name = /MODULE\s+(\w+)/.exec(text)?.[1] ?? "Spec";
  const host: FileHost = { read: (path) => (path === `${name}.tla` ? text : null) };
  const { config } = parseConfig(configText, `${name}.cfg`);
  const loading = load(`${name}.tla`, host);
  if (loading.loaded === null) throw new Error(loading.diagnostics.map((d) => `${d.code} ${d.message}`).join("\n"));
  const lowering = lower(loading.loaded, config);
  const lowered: Lowered | null = lowering.lowered;
  const assembled = lowered === null ? null : assemble(lowered, config, {});
  const problem = assembled?.problem ?? null;
  if (lowered === null || problem === null)
    throw new Error(
      [...lowering.diagnostics, ...(assembled?.diagnostics ?? [])].map((d) => `${d.code} ${d.message}`).join("\n"),
    );
  const budget = new Budget();
  const notes: string[] = [];
  const recheck = (certificate: Certificate): Promise<InductReport> =>
    recheckCertificate(
      {
        certificate,
        config: certificateConfig(certificate, config, {}, ["INIT Init", "NEXT Next"]),
        request: { spec: `${name}.tla` },
        problem,
      },
      host,
      { budget },
      silentReporter,
    );
  return {
    problem,
    recheck,
    notes,
    prove: (turns, induction = 0, check = recheck) =>
      prove(
        problem,
        {
          induction,
          ...(turns === undefined ? {} : { turns, states: 0 }),
          view: null,
          seed: 1,
          solver: "sat",
          encoding: "auto",
          budget,
          names: lowered.names,
          recheck: check,
        },
        { ...silentReporter, note: (text) => notes.push(text) },
      ).then(withVerdict),
  };
}
