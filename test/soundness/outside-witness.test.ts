// Independent tools confirm Talus's results: cvc5 the queries that Z3 has refuted, and TLC the certificates.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { models } from "../../bench/proofs/integer-proofs/models.ts";
import { confirmCertificates } from "../../bench/proofs/witness/confirm-certificates.ts";
import { confirmUnsat } from "../../bench/proofs/witness/confirm-unsat.ts";
import { module, talus } from "../apps/cli/talus.ts";
import { expectConfirmed, hasCvc5 } from "../with-cvc5.ts";
import { temporaryFolder } from "../temporary-folder.ts";
import { testWithTlc } from "../with-tlc.ts";
import { isLong } from "../long-checks.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));

async function expectProved(...run: Parameters<typeof talus.run>): Promise<void> {
  const { code, stdout, stderr } = await talus.run(...run);
  expect(code, `talus ${run[0].join(" ")}\n${stdout}${stderr}`).toBe(0);
}

test.runIf(hasCvc5)("cvc5 confirms a recorded answer, and refutes a wrong one", async () => {
  const folder = temporaryFolder();
  const spec = module(
    "Sent",
    "EXTENDS Naturals",
    "VARIABLES n, sent",
    "Init == n = 0 /\\ sent = {}",
    "Next == n' = n + 1 /\\ sent' = sent \\cup {n}",
    "Inv == n \\in Nat /\\ sent \\subseteq Nat /\\ \\A m \\in sent : m < n",
  );
  const environment = { TALUS_UNSAT_FOLDER: folder };
  await expectProved(["induct", "Sent.tla", "--inv", "Inv"], { "Sent.tla": spec }, { environment });
  // both kinds of recorded script must be present and confirmed
  for (const kind of [/^quantified/, /^incremental/])
    expect(confirmUnsat(folder, "cvc5", 60, kind)).toSatisfy(({ confirmed, open }) => confirmed > 0 && open === 0);
  // a satisfiable script shows that the confirmation can fail
  const wrong = join(folder, "quantified-wrong.smt2");
  writeFileSync(wrong, "(set-logic ALL)\n(declare-const x Int)\n(assert (> x 0))\n(check-sat)\n");
  expect(confirmUnsat(folder, "cvc5", 60).refuted).toEqual([wrong]);
});

test.runIf(hasCvc5)("cvc5 contradicts no unsat answer in the proofs of our specs", async () => {
  const folder = temporaryFolder();
  const specs = join(root, "bench/proofs/integer-proofs/specs");
  const runs = [
    ...models.map(({ name, constantInit }) => [
      ...["induct", join(specs, `I${name}.tla`), "--inv", "Ind", "--config", join(specs, "Safe.cfg")],
      ...(constantInit === undefined ? [] : ["--cinit", constantInit]),
    ]),
    ...["integers/Lease", "integers/Ledger", "classics/TwoPhaseCommit"].map((s) => ["prove", `${root}specs/${s}.tla`]),
  ];
  for (const words of runs) await expectProved(words, {}, { environment: { TALUS_UNSAT_FOLDER: folder } });
  expectConfirmed(folder, isLong ? 5 : 0.25);
});

const classics = join(root, "specs/classics");

/** The certificates of three specs, and an invariant that is true in every reachable state, but not inductive. */
async function certificates() {
  const body = ["VARIABLE x", "Init == x = 0", "Next == x' = 2 * x", "Inv == x \\in {0, 1}"];
  const weak = module("Weak_proof", "EXTENDS Naturals", ...body);
  const all = [{ name: "Weak_proof", text: weak, config: "INIT Init\nNEXT Next\nINVARIANTS\n  Inv\n" }];
  const folder = temporaryFolder();
  // TLC enumerates all states of an invariant, so the models are small
  const constants = { Peterson: [], TokenRing: ["N=3"], TwoPhaseCommit: ["Participants={p1,p2,p3}", "Needed=3"] };
  for (const [spec, values] of Object.entries(constants)) {
    const options = ["--init", "Init", "--next", "Next", "--out", folder, ...values.flatMap((v) => ["--const", v])];
    await expectProved(["prove", join(classics, `${spec}.tla`), ...options]);
    const read = (ending: string): string => readFileSync(join(folder, `${spec}_proof.${ending}`), "utf8");
    all.push({ name: `${spec}_proof`, text: read("tla"), config: read("cfg") });
  }
  return all;
}

testWithTlc("TLC and induct accept the certificates of our specs, and refute a weakened one", {
  recording: new URL("tlc-on-certificates.jsonl", import.meta.url),
  inputs: certificates,
  askTlc({ name, text, config }, jar) {
    const folder = temporaryFolder({ [`${name}.tla`]: text, [`${name}.cfg`]: config });
    const { confirmed, inductive, refuted } = confirmCertificates(folder, classics, jar, 300);
    return refuted.length > 0 ? "refuted" : inductive > 0 ? "inductive" : confirmed > 0 ? "invariant" : "open";
  },
  async judge({ name, text, config }, answer) {
    const invariant = /^INVARIANTS\n\s+(\w+)/m.exec(config)?.[1] ?? "";
    const words = ["induct", `${name}.tla`, "--inv", invariant, "--library", classics, "--workers", "1"];
    const { code } = await talus.run(words, { [`${name}.tla`]: text, [`${name}.cfg`]: config });
    expect(name === "Weak_proof" ? ["refuted"] : ["inductive", "invariant"], name).toContain(answer);
    expect(code, name).toBe(answer === "refuted" ? 12 : 0);
  },
});
