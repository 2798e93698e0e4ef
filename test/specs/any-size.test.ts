// The bundled proofs of Raft and Multi-Paxos hold for any number of servers.
import { join } from "node:path";
import { expect, test } from "vitest";
import { induct } from "../../src/commands/api/induct.ts";
import { toText } from "../../src/commands/report/index.ts";
import { diskHost } from "../../src/frontend/model/disk-host.ts";
import { readModel } from "../../src/frontend/model/read-model.ts";

const specs = join(import.meta.dirname, "../../specs");

// Columns: the folder, the configuration, the candidate, what it implies, and the sets of any size.
test.each([
  ["multi-paxos", "MultiPaxosProof", "Inv", "Agreement, Monotonic", "Acceptors and Values"],
  ["consensus", "RaftNetProof_Logs", "LogInv", "ElectionSafety, LogMatching", "Server and Value"],
])(
  "%s/%s: %s implies %s for any number of elements in %s",
  async (folder, name, candidate, implied, sets) => {
    const [spec, config] = [`${name.split("_")[0]}.tla`, `${name}.cfg`].map((file) => join(specs, folder, file));
    const model = readModel({ spec, config }, diskHost());
    const answer = await induct(model, { candidate: [candidate], workers: 1, advice: "full" });
    const text = toText(answer, { color: false, width: 1000 });
    expect(text).toContain(`${candidate} is an inductive invariant and implies ${implied}:`);
    expect(text).toContain(`any number of elements in ${sets}`);
  },
  900_000,
);
