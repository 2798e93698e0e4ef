// explorer: the cost of a step of Apalache's explorer protocol, as a path grows. Input: a spec. Output: a Markdown row for
// some lengths of a random walk, with the time for each step and the server's memory.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { parseArgs } from "node:util";
import { processUsage } from "../../process-usage.js";
import { startProcess } from "../../run-process.ts";

/** The fields of the results that the walk reads. */
interface Result {
  readonly sessionId: string;
  readonly status: string;
  readonly state: Readonly<Record<string, unknown>>;
  readonly specParameters: { readonly nextTransitions: readonly unknown[] };
}

type Call = (method: string, params?: object) => Promise<Result>;

const lengths = [100, 200, 500, 1000, 2000, 5000];

/** The steps over which a row averages. */
const window = 50;

/** The command line. Returns the exit code: 1 if the walk ends early. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const { values, positionals } = parseArgs({
    args: [...args],
    options: { steps: text, observe: text, server: text, port: text },
    allowPositionals: true,
  });
  const isOwnSpec = positionals.length === 0;
  const files = isOwnSpec ? [join(root, "bench/analyses/explorer/Pool.tla")] : positionals;
  const observed = (values.observe ?? (isOwnSpec ? "port" : undefined))?.split(",");
  const port = values.port ?? "18822";
  const program =
    values.server === undefined ? [process.execPath, join(root, "bin/talus.js"), "apalache"] : [values.server];
  const server = startProcess([...program, "server", "--server-type=explorer", `--port=${port}`]);
  const closed = once(server, "close");
  try {
    let isRunning = false;
    for await (const line of createInterface(server.stdout)) {
      isRunning = line.includes("server running");
      if (isRunning) break;
    }
    if (!isRunning) throw new Error(`the server did not start on port ${port}`);
    server.stdout.resume();
    const call = callerOf(`http://127.0.0.1:${port}/rpc`);
    const { sessionId, specParameters } = await call("loadSpec", {
      sources: files.map((f) => readFileSync(f, "base64")),
    });
    const ask: Call = (method, params) => call(method, { sessionId, ...params });
    const megabytes = (): number | undefined => processUsage(server.pid)?.megabytes;
    return await walk(ask, specParameters.nextTransitions.length, Number(values.steps ?? 1000), observed, megabytes);
  } finally {
    server.kill();
    await closed;
  }
}

function callerOf(url: string): Call {
  return async (method, params = {}) => {
    const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
    const response = await fetch(url, { method: "POST", headers: { "content-type": "application/json" }, body });
    const { result, error } = JSON.parse(await response.text());
    if (error !== undefined) throw new Error(`${method}: ${error.message}`);
    return result;
  };
}

async function walk(
  ask: Call,
  transitions: number,
  steps: number,
  observed: readonly string[] | undefined,
  megabytes: () => number | undefined,
): Promise<number> {
  let seed = 1;
  const random = (): number => {
    seed = (seed * 48271) % 2147483647;
    return seed;
  };
  /** Takes the first of the transitions that is enabled, and fixes what the example shows of the new state. */
  const takeOne = async (order: readonly number[], snapshotId: unknown): Promise<object | null> => {
    for (const transitionId of order) {
      const { status } = await ask("assumeTransition", { transitionId, checkEnabled: true });
      if (status === "UNKNOWN") await ask("rollback", { snapshotId });
      if (status !== "ENABLED") continue;
      await ask("nextStep");
      const { state } = await ask("query", { kinds: ["STATE"] });
      const equalities =
        observed === undefined ? state : Object.fromEntries(observed.map((name) => [name, state[name]]));
      return ask("assumeState", { equalities, checkEnabled: true });
    }
    return null;
  };
  let last = await takeOne([0], 0);
  const times = [performance.now()];
  console.log("| step | ms for each step | seconds so far | MB |\n|--:|--:|--:|--:|");
  for (let step = 1; step <= steps && last !== null; step++) {
    const order = Array.from({ length: transitions }, (_, id) => [random(), id]).sort(([a], [b]) => a - b);
    last = await takeOne(
      order.map(([, id]) => id),
      "snapshotId" in last ? last.snapshotId : 0,
    );
    times.push(performance.now());
    if (!lengths.includes(step)) continue;
    const [each, total] = [(times[step] - times[step - window]) / window, (times[step] - times[0]) / 1000];
    console.log(`| ${step} | ${each.toFixed(1)} | ${total.toFixed(1)} | ${megabytes()?.toFixed(0) ?? ""} |`);
  }
  if (last === null) console.log(`No transition is enabled in state ${times.length - 1}.`);
  return last === null ? 1 : 0;
}
