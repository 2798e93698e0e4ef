import { join } from "node:path";
import { readTable } from "../read-table.ts";
import { readModels } from "../bugs/deep/models.ts";
import { groups } from "../proofs/invariants/rows.ts";
import { suites } from "../performance/speed/suites.ts";

/** One run of another benchmark. */
export interface Part {
  readonly name: string;
  /** Estimated wall time on two fast cores, without Apalache. */
  readonly minutes: number;
  /** Arguments of `run.js`, separated by spaces. `$DIR` stands for the checkouts, `$APALACHE` for Apalache's launcher,
   *  and `$TLC` for TLC's class path. */
  readonly line: string;
  /** The folders or files that it reads below `$DIR`. */
  readonly folders: readonly string[];
  /** Further arguments and time if Apalache is available. */
  readonly apalache?: { readonly line: string; readonly minutes: number };
}

const part = (name: string, minutes: number, line: string, folders: readonly string[] = []): Part => ({
  name,
  minutes,
  line,
  folders,
});
const withApalache = (own: Part, minutes: number, options: string): Part => ({
  ...own,
  apalache: { line: `${options} $APALACHE`, minutes },
});

/** The checkouts that the selected rows of a benchmark's table need. */
function repositoriesWhere(table: string, isSelected: (row: Readonly<Record<string, string>>) => boolean): string[] {
  const rows = readTable(table).filter((row) => row.repository !== "-" && isSelected(row));
  return rows.map(({ repository }) => repository.replace("/", "+"));
}

/** Returns the parts of docs/benchmarks.md by priority. */
export function partsOf(root: string): readonly Part[] {
  const speed = (name: string, minutes: number, line: string): Part => {
    const folders = suites[line.split(" ")[0]].pairs(root).map(({ folder }) => folder);
    return part(name, minutes, `speed ${line} --checkouts $DIR`, folders);
  };
  const deep = (name: string, minutes: number, set: string, searches: string): Part => {
    const models = readModels(join(root, "bench/bugs/deep/models.tsv")).filter((model) => model.set === set);
    const folders = models.map(({ folder }) => folder);
    return part(name, minutes, `deep --checkouts $DIR --only ^${set}$ ${searches}`, folders);
  };
  const repositoriesOf = (benchmark: string): readonly string[] =>
    repositoriesWhere(join(root, "bench", benchmark, "models.tsv"), () => true);
  const heldOutProtocols = readTable(join(root, "bench/proofs/consensus/held-out.tsv")).map(({ repository, folder }) =>
    join(repository.replace("/", "+"), folder),
  );
  /** `only` selects models by their name or by one of their sets. */
  const compiled = (name: string, minutes: number, only: string, options: string): Part => {
    const pattern = new RegExp(only);
    const repositories = repositoriesWhere(join(root, "bench/performance/compiled/models.tsv"), (row) =>
      [row.name, ...row.set.split(" ")].some((word) => pattern.test(word)),
    );
    return part(name, minutes, `compiled ${options} --checkouts $DIR --only ${only}`, repositories);
  };
  const invariants = [...groups.protocols, ...groups.further, ...groups.raft].map(({ folder }) => folder);
  return [
    speed("tlc", 8, "tlc --chart --tlc $TLC"),
    withApalache(speed("users", 4, "users"), 5, "--chart --peer-below 40 --apalache"),
    part("conformance", 5, "conformance --checkouts $DIR --tlc $TLC", repositoriesOf("compatibility/conformance")),
    deep("deep", 12, "development", "--tlc $TLC guided tlc"),
    part("paxos", 4, "consensus --checkouts $DIR --without-lemmas", ["tlaplus+Examples", "will62794+scimitar"]),
    compiled("long", 54, "^(membership|Bosco|Dijkstra|Ceph1|ONOS)$", "peers tlc explore --tlc $TLC --seconds 2400"),
    part("invariants", 15, "invariants --checkouts $DIR --only ^(protocols|further|raft)", invariants),
    part("jobs", 2, "jobs gain"),
    compiled("unseen", 9, "^blind$", "--workers 2 --seconds 45 --alone"),
    deep("deep-held-out", 5, "held-out", "guided"),
    deep("deep-hard", 12, "hard-blind", "guided"),
    part("protocols", 32, "consensus --checkouts $DIR --held-out", heldOutProtocols),
  ];
}
