// witness: outside tools check the proofs of other benchmarks. cvc5 gets the queries that Z3 has refuted, which Talus
// writes to TALUS_UNSAT_FOLDER, and TLC gets the certificates of finite models. Output: counts, and each disagreement.
import { parseArgs } from "node:util";
import { tlcJar } from "../../tlc-jar.ts";
import { confirmCertificates } from "./confirm-certificates.ts";
import { confirmUnsat, type Tally } from "./confirm-unsat.ts";

const usage = `usage: node bench/run.js witness [--unsat DIR [--cvc5 PROGRAM] [--only REGEX] [--query SECONDS (2)]]
  [--certificates DIR --library DIR [--timeout SECONDS (60)]]   TLA2TOOLS_JAR is the path of tla2tools.jar`;

/** The command line. Returns 1 for a disagreement or a file that a tool cannot read, and 64 for wrong usage. */
export function main(args: readonly string[]): number {
  const text = { type: "string" } as const;
  const options = {
    unsat: text,
    cvc5: text,
    only: text,
    query: text,
    certificates: text,
    library: text,
    timeout: text,
  };
  const { values } = parseArgs({ args: [...args], options });
  const { unsat, cvc5 = "cvc5", only = "", query = "2", certificates, library, timeout = "60" } = values;
  if (certificates === undefined ? unsat === undefined : library === undefined || tlcJar === undefined) {
    console.log(usage);
    return 64;
  }
  let isRight = true;
  const print = (what: string, { confirmed, open, refuted, unread }: Tally): void => {
    console.log(`${what}: ${confirmed} confirmed, ${open} left open, disagreements in ${refuted.length} files`);
    for (const path of refuted) console.log(`DISAGREES: ${path}`);
    for (const path of unread) console.log(`UNREAD: ${path}`);
    isRight &&= refuted.length + unread.length === 0;
  };
  if (unsat !== undefined)
    print("cvc5 on Z3's unsat answers", confirmUnsat(unsat, cvc5, Number(query), new RegExp(only)));
  if (certificates !== undefined && library !== undefined && tlcJar !== undefined) {
    const tally = confirmCertificates(certificates, library, tlcJar, Number(timeout));
    print("TLC on certificates", tally);
    console.log(`${tally.inductive} of the confirmed ones were also checked from all states of the invariant`);
  }
  return isRight ? 0 : 1;
}
