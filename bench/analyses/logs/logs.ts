import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** The paths of a log and of the trace spec that validates it. */
export interface PublicLog {
  readonly log: string;
  readonly directory: string;
  readonly spec: string;
  readonly config: string;
}

/** Rows of: a substring of a log's path, and the directory, module and configuration of its trace spec. The first match
 *  wins. */
const specs: readonly (readonly [string, string, string, string])[] = [
  ["etcd-raft/scenarios/leaseRead", "etcd-raft/scenarios/leaseRead/spec", "Traceetcdraft.tla", "Traceetcdraft.cfg"],
  ["etcd-raft/scenarios/snapshot", "etcd-raft/scenarios/snapshot/spec", "Traceetcdraft.tla", "Traceetcdraft.cfg"],
  ["hashicorp-raft", "hashicorp-raft/scenarios/base/spec", "Tracehashiraft.tla", "Tracehashiraft.cfg"],
  ["_hts.ndjson", "dpdk-ring/spec", "Trace.tla", "Trace_hts.cfg"],
  ["dpdk-ring", "dpdk-ring/spec", "Trace.tla", "Trace.cfg"],
  ["besu-qbft", "besu-qbft/spec", "Trace.tla", "Trace.cfg"],
];

/** Lists the logs that have a trace spec in a checkout of specula-org/specula-case-studies, without duplicates. */
export function publicLogs(checkout: string): readonly PublicLog[] {
  const seen = new Set<string>();
  const paths = readdirSync(checkout, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".ndjson"));
  return paths
    .sort((a, b) => (a < b ? 1 : -1)) // so that a copy in a test harness comes after the original
    .flatMap((path): readonly PublicLog[] => {
      const found = specs.find(([part]) => path.includes(part));
      const text = createHash("sha256")
        .update(readFileSync(join(checkout, path)))
        .digest("hex");
      if (found === undefined || seen.has(text)) return [];
      seen.add(text);
      const [, directory, spec, config] = found;
      return [{ log: path, directory, spec, config }];
    })
    .reverse();
}
