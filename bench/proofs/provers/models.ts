// The models of the other proof benchmarks, as requests for the library.
import { mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import type { ModelRequest } from "../../../src/index.ts";
import { readTable } from "../../read-table.ts";
import { models as integerModels } from "../integer-proofs/models.ts";
import { protocolsIn } from "../protocols/models.ts";

/** The work seconds that a prover gets for one model of each group. */
export const workLimits = { protocols: 5, integers: 10, consensus: 20, special: 10 } as const;

export interface ProverModel {
  readonly group: keyof typeof workLimits;
  readonly name: string;
  readonly request: ModelRequest;
}

/** Returns the models of `protocols` on Endive, of `integer-proofs` and of `consensus`, and two special ones. */
export const proverModels = (root: string, checkouts: string): readonly ProverModel[] => [
  ...protocols(root, checkouts),
  ...integers(root),
  ...consensus(root, checkouts),
  ...special(root, checkouts),
];

/** A model with 40 nodes, and one over Nat that starts in any state of its inductive invariant. */
function special(root: string, checkouts: string): readonly ProverModel[] {
  const nodes = Array.from({ length: 40 }, (_, i) => `r${i}`);
  const twoPhase = {
    spec: resolve(checkouts, "tlaplus+Examples/specifications/transaction_commit/TwoPhase.tla"),
    constants: [`RM = {${nodes.join(", ")}}`],
    invariants: ["TC!TCConsistent"],
    deadlock: false,
  };
  const spec = join(root, "specs/consensus/SynodProof.tla");
  const synod = { spec, init: "Inv", invariants: ["Inv"], deadlock: false };
  return [
    { group: "special", name: "TwoPhase-40", request: twoPhase },
    { group: "special", name: "Synod", request: synod },
  ];
}

function protocols(root: string, checkouts: string): readonly ProverModel[] {
  const out = join(root, "bench/results/provers");
  mkdirSync(out, { recursive: true });
  return protocolsIn(resolve(checkouts, "will62794+endive")).map(({ name, directory, spec, config: text }) => {
    const config = join(out, `${name}.cfg`);
    writeFileSync(config, text);
    return { group: "protocols", name, request: { spec: join(directory, spec), config } };
  });
}

function integers(root: string): readonly ProverModel[] {
  const specs = join(root, "bench/proofs/integer-proofs/specs");
  return integerModels.map(({ name, constantInit }) => ({
    group: "integers",
    name,
    request: { spec: join(specs, `${name}.tla`), config: join(specs, "Safe.cfg"), constantInit },
  }));
}

function consensus(root: string, checkouts: string): readonly ProverModel[] {
  const text = { type: "string" } as const;
  const options = { config: text, inv: text, cinit: text, init: text, next: text } as const;
  return readTable(join(root, "bench/proofs/consensus/models.tsv")).map((row) => {
    const directory = resolve(checkouts, row.repository.replace("/", "+"), row.folder);
    const { values, positionals } = parseArgs({
      args: row.arguments.split(" "),
      options: { ...options, "no-deadlock": { type: "boolean" } },
      allowPositionals: true,
    });
    const request = {
      spec: join(directory, positionals[0]),
      config: values.config && join(directory, values.config),
      invariants: values.inv?.split(","),
      constantInit: values.cinit,
      init: values.init,
      next: values.next,
      deadlock: values["no-deadlock"] === true ? false : undefined,
    };
    return { group: "consensus", name: row.name, request };
  });
}
