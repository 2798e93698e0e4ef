// Cluster runs with bad credentials, TLS, lost workers and unresponsive servers.
import { verdictOf } from "../../../src/semantics/verdict/conclude.ts";
import type { Details } from "../../../src/commands/answer/index.ts";
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { reportBug } from "../../../src/apps/cli/bug-report.ts";
import { bundleOf, type Job, jobStarter, newJob, unanswered } from "../../../src/commands/jobs/index.ts";
import { parseAddress, shownUrl } from "../../../src/commands/cluster/address.ts";
import { connect, keys } from "../../../src/commands/cluster/connect.ts";
import { inductOnCluster } from "../../../src/commands/cluster/induct-on-cluster.ts";
import { joinQueue } from "../../../src/commands/cluster/join-queue.ts";
import { work } from "../../../src/commands/cluster/work.ts";
import { runParts } from "../../../src/commands/jobs/start-jobs.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { check, memoryHost } from "../../../src/index.ts";
import { module, talus } from "../../apps/cli/talus.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { freePort, hasRedis, type Server, startRedis } from "./redis.ts";
import type { Evidence } from "../../../src/semantics/verdict/evidence.ts";

/** No engine supports this operator, so the local run ends undecided. */
const unsupported = 'IODeserialize("file", TRUE)';
const spec = module("M", "EXTENDS IOUtils", "VARIABLE x", `Init == x = ${unsupported}`, "Next == x' = x");
const model = readModel({ spec: "M.tla" }, memoryHost({ "M.tla": spec }));
const bundle = bundleOf(model);
const job = newJob({ bundle: bundle.hash, request: model.request, engine: "proof", options: { timeoutSeconds: 20 } });
const never = new AbortController().signal;

/** The fake answer of the workers in these tests. */
const answer = async (): Promise<Evidence<Details>> => unanswered("incomplete", "answered");

/** Returns the text of the bug report that Talus writes if it crashes with this address on its command line. */
function bugReportOf(url: string): string {
  const { message } = reportBug(new Error(`at ${url}`), ["check", "M.tla", "--cluster", url]);
  const [, file = ""] = /the file (.*)\.$/m.exec(message) ?? [];
  const text = readFileSync(file, "utf8");
  rmSync(file);
  return text;
}

test.each([..."/#%@?:"])("a password with %s is read and never shown", (character) => {
  const password = `madeup${character}sesame`;
  const forms = [`:${password}@host:7`, `me:${encodeURIComponent(password)}@host:7`, `host:7?password=${password}`];
  for (const url of forms.map((form) => `redis://${form}`)) {
    expect(decodeURIComponent(parseAddress(url, "other")?.password ?? "")).toBe(password);
    expect(shownUrl(url)).toBe("redis://host:7");
    expect(bugReportOf(url)).not.toMatch(/madeup|sesame/);
  }
  for (const invalid of [`reddis://:${password}@host`, `redis://:${password}@host:port`, "redis://:madeup"])
    expect(shownUrl(invalid) + bugReportOf(invalid)).not.toMatch(/madeup|sesame/);
});

test.each([3600, 35 * 86_400, null])("a job that times out gets the run's time: %s", async (secondsLeft) => {
  const limits: number[] = [];
  const timeOut = async ({ options }: Job): Promise<Evidence<Details>> => {
    limits.push(options.timeoutSeconds);
    return unanswered("timeout", "");
  };
  await runParts([job], timeOut, never, () => secondsLeft);
  expect(limits).toHaveLength(2);
  const unlimited = 1e9; // the limit of a job in a run without one
  expect(limits[1] / (secondsLeft ?? unlimited)).toBeCloseTo(1, 1);
});

test("rediss:// sends the server name", async () => {
  let hello = "";
  const server = createServer((socket) =>
    socket.once("data", (data) => {
      hello = data.toString("latin1");
      socket.destroy();
    }),
  );
  onTestFinished(() => void server.close());
  const port = await freePort();
  await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
  await expect(connect(`rediss://localhost:${port}`)).rejects.toThrow();
  expect(hello).toContain("localhost");
});

describe.skipIf(!hasRedis)("a real server", () => {
  /** The permissions that the guide recommends. */
  const rights = /^ACL SETUSER talus on >PASSWORD (.*)$/m.exec(readFileSync("docs/guide/queue.md", "utf8"))?.[1] ?? "";
  const password = "made/up#%@sesame";

  /** Starts a server with the user `talus`, whose address is `login`. */
  async function start(acl: string = rights, settings: readonly string[] = []): Promise<Server & { login: string }> {
    const server = await startRedis([...settings, "--user", "talus", "on", `>${password}`, ...acl.split(" ")]);
    onTestFinished(() => server.stop());
    return { ...server, login: server.url.replace("//", `//talus:${password}@`) };
  }

  test("a node of a Redis Cluster is rejected with the reason", async () => {
    const { login } = await start(rights, ["--cluster-enabled", "yes", "--cluster-port", `${await freePort()}`]);
    await expect(connect(login)).rejects.toThrow("cluster mode, but Talus needs a standalone server");
  });

  /** Starts a worker, and returns the function that ends it. */
  function startWorker(url: string): Promise<() => Promise<void>> {
    const end = new AbortController();
    return new Promise((resolve, reject) => {
      const stop = (): Promise<void> => {
        end.abort();
        return working;
      };
      const working = work(url, { slots: 1, answer, signal: end.signal, onReady: () => resolve(stop) }).catch(reject);
    });
  }

  test.each<[acl: string, settings: string[], reason: RegExp]>([
    [`${rights} -info`, [], /lacks a permission.*'info'/],
    ["~* resetchannels +@all", [], /lacks a permission.*channel/],
    [`${rights} -@scripting`, [], /lacks a permission.*'eval/],
    [`${rights} -bzpopmin`, [], /lacks a permission.*'bzpopmin'/],
    [rights, ["--maxmemory", "100000"], /out of memory/],
  ])("a refused worker ends with the reason: %s %j", async (acl, settings, reason) => {
    const { login } = await start(acl, settings);
    await expect(work(login, { slots: 1, answer, signal: never })).rejects.toThrow(reason);
  });

  test("a worker uses TLS and a password from the environment, and obeys SIGTERM", async () => {
    const folder = temporaryFolder();
    const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -out cert -subj /CN=test";
    execFileSync("openssl", [...request.split(" "), "-addext", "subjectAltName=IP:127.0.0.1"], {
      cwd: folder,
      stdio: "pipe",
    });
    const port = await freePort();
    const cert = join(folder, "cert");
    const certificateSettings = ["--tls-cert-file", cert, "--tls-key-file", join(folder, "key")];
    await start(rights, ["--tls-port", `${port}`, ...certificateSettings, "--tls-auth-clients", "no"]);
    const url = `rediss://talus@127.0.0.1:${port}`;
    await expect(connect(url)).rejects.toThrow(/certificate.*NODE_EXTRA_CA_CERTS/);
    const environment = { TALUS_REDIS_PASSWORD: password, NODE_EXTRA_CA_CERTS: cert };
    const run = await talus.run(
      ["worker", url],
      {},
      { environment, interruptAt: "waiting for jobs", signals: ["SIGTERM"] },
    );
    expect(run).toMatchObject({ code: 0, stderr: expect.stringMatching(/^Talus [\d.]+\+[0-9a-f]{12} is waiting/) });
    expect(run.stderr).not.toContain("sesame");
  });

  test("a run does not wait once the last worker is gone, uses a new one, and stores nothing forever", async () => {
    const { url, login } = await start();
    const notes: string[] = [];
    const stopFirst = await startWorker(login);
    const queue = await joinQueue(login, bundle, (note) => notes.push(note), 50);
    await stopFirst();
    // Without a worker, a job stays in the queue, and a check ends with its local result.
    const waiting = queue.run(job, never);
    const onQueue = { engines: ["explore"], workers: 1, elsewhere: jobStarter(model, bundle.hash, queue) } as const;
    const alone = await check(model, onQueue);
    expect(alone.verdict.kind).toBe("unknown");
    expect(notes).toEqual([expect.stringContaining("unavailable: no worker is connected")]);
    const { redis } = await connect(url);
    // Returns a key without an expiry, or null if every key has one.
    const permanentKey = (): Promise<unknown> =>
      redis.eval(
        "for _, k in ipairs(redis.call('keys', '*')) do if redis.call('ttl', k) == -1 then return k end end",
        0,
      );
    expect(await permanentKey()).toBeNull();
    // A new worker answers the job that was waiting.
    const stopSecond = await startWorker(login);
    expect(verdictOf(await waiting)).toMatchObject({ detail: "answered" });
    expect(await redis.ttl(keys.workers)).toBeGreaterThan(0);
    await queue.end();
    await stopSecond();
    expect(await permanentKey()).toBeNull();
    redis.disconnect();
  });

  test("a silent server costs a warning, not the answer", async () => {
    const server = await start();
    server.suspend();
    const small = readModel({ spec: "M.tla" }, memoryHost({ "M.tla": spec.replace(unsupported, "0") }));
    const { verdict, warnings } = await inductOnCluster(small, { candidate: ["x = 0"], workers: 1 }, server.login);
    expect(verdict.kind).toBe("proved");
    expect(warnings.at(-1)?.message).toBe(`no other machine took part: ${server.url}: the server is not responding`);
  });
});
