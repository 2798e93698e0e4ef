import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { confirmUnsat } from "../bench/proofs/witness/confirm-unsat.ts";
import { installed } from "./installed.ts";

export const hasCvc5 = installed(spawnSync("cvc5", ["--version"]).status === 0, "cvc5 (Debian: apt-get install cvc5)");

/** Asserts that cvc5 confirms some of the unsat answers in a TALUS_UNSAT_FOLDER, and contradicts none. */
export function expectConfirmed(folder: string, secondsPerQuery: number): void {
  const { confirmed, open, refuted, unread } = confirmUnsat(folder, "cvc5", secondsPerQuery);
  process.stderr.write(`\ncvc5 confirmed ${confirmed} of Z3's unsat answers, and left ${open} open.\n`);
  expect([...refuted, ...unread].map((path) => readFileSync(path, "utf8"))).toEqual([]);
  expect(confirmed).toBeGreaterThan(0);
}
