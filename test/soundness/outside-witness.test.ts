// Independent tools confirm Talus's results: cvc5 the queries that Z3 has refuted, and TLC the certificates.
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { models } from "../../bench/integer-proofs/models.ts";
import { confirmCertificates } from "../../bench/witness/confirm-certificates.ts";
import { confirmUnsat } from "../../bench/witness/confirm-unsat.ts";
import { module, talus } from "../apps/cli/talus.ts";
import { installed } from "../installed.ts";
import { temporaryFolder } from "../temporary-folder.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));
const tlc = process.env.TALUS_TLC ?? "";
const hasCvc5 = installed(spawnSync("cvc5", ["--version"]).status === 0, "cvc5 (Debian: apt-get install cvc5)");
const hasTlc = installed(tlc !== "", "TLC (TALUS_TLC is the command that starts it)");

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
  await talus.run(["induct", "Sent.tla", "--inv", "Inv"], { "Sent.tla": spec }, { environment });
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
  const specs = join(root, "bench/integer-proofs/specs");
  const runs = [
    ...models.map(({ name, constantInit }) => [
      ...["induct", join(specs, `I${name}.tla`), "--inv", "Ind", "--config", join(specs, "Safe.cfg")],
      ...(constantInit === undefined ? [] : ["--cinit", constantInit]),
    ]),
    ...["integers/Lease", "integers/Ledger", "classics/TwoPhaseCommit"].map((s) => ["prove", `${root}specs/${s}.tla`]),
    ...["SynodProof", "RaftProof"].map((s) => ["induct", `${root}specs/consensus/${s}.tla`, "--inv", "Inv"]),
  ];
  for (const words of runs)
    await talus.run([...words, "--timeout", "60"], {}, { environment: { TALUS_UNSAT_FOLDER: folder } });
  const { confirmed, open, refuted, unread } = confirmUnsat(folder, "cvc5", 1);
  process.stderr.write(`\ncvc5 confirmed ${confirmed} of Z3's unsat answers, and left ${open} open.\n`);
  expect([...refuted, ...unread].map((path) => readFileSync(path, "utf8"))).toEqual([]);
  expect(confirmed).toBeGreaterThan(0);
});

test.runIf(hasTlc)("TLC confirms the certificates of our specs, and refutes a weakened one", async () => {
  const [folder, classics] = [temporaryFolder(), join(root, "specs/classics")];
  for (const name of ["Peterson", "TokenRing", "TwoPhaseCommit"])
    await talus.run(["prove", join(classics, `${name}.tla`), "--init", "Init", "--next", "Next", "--out", folder], {});
  const { confirmed, inductive, open, refuted } = confirmCertificates(folder, classics, tlc, 60);
  process.stderr.write(
    `\nTLC confirmed ${confirmed} certificates, ${inductive} as inductive, and left ${open} open.\n`,
  );
  expect([confirmed + open, refuted]).toEqual([readdirSync(folder).filter((f) => f.endsWith("_proof.tla")).length, []]);
  expect(confirmed).toBeGreaterThan(0);
  // this invariant is true in every reachable state, but not inductive, so TLC must refute it
  const weak = temporaryFolder();
  const body = ["VARIABLE x", "Init == x = 0", "Next == x' = 2 * x", "Inv == x \\in {0, 1}"];
  writeFileSync(join(weak, "Weak_proof.tla"), module("Weak_proof", "EXTENDS Naturals", ...body));
  writeFileSync(join(weak, "Weak_proof.cfg"), "INIT Init\nNEXT Next\nINVARIANTS\n  Inv\n");
  expect(confirmCertificates(weak, weak, tlc, 60).refuted).toHaveLength(1);
});
