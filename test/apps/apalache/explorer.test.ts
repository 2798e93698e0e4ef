// Apalache's explorer, as a client on loopback sees it.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { request } from "node:http";
import { join } from "node:path";
import { promisify } from "node:util";
import * as zlib from "node:zlib";
import { afterAll, beforeAll, expect, inject, test } from "vitest";
import { hasQuint, quint, type Untyped } from "../../frontend/quint/quint.ts";
import { installed } from "../../installed.ts";
import { temporaryFolder } from "../../temporary-folder.ts";
import { module, talus } from "../cli/talus.ts";

const start = join(inject("dist"), "start.mjs");
const serverLine = ["apalache", "server", "--server-type=explorer"];
let [port, stop] = [0, async (): Promise<unknown> => null];

beforeAll(async () => {
  const server = spawn(process.execPath, [start, ...serverLine, "--port=0", "--memory=400", "--max-specs=3"], {
    env: { ...process.env, TALUS_TEST_VARIABLE: "set" },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const closed = once(server, "close");
  stop = () => (server.kill() ? closed : Promise.resolve());
  port = Number(/localhost:(\d+)/.exec(String(await once(server.stdout, "data")))?.[1]);
});
afterAll(() => stop());

function post(body: string | Buffer, headers: Readonly<Record<string, string>> = {}, method = "POST") {
  return new Promise<{ status: number | undefined; text: string }>((resolve, reject) => {
    const options = {
      host: "127.0.0.1",
      port,
      path: "/rpc",
      method,
      headers: { "content-type": "application/json", ...headers },
    };
    request(options, async (response) =>
      resolve({ status: response.statusCode, text: (await response.toArray()).join("") }),
    )
      .on("error", reject)
      .end(body);
  });
}

/** Returns the result of a call, or its error. */
async function call(method: string, params: object = {}): Promise<Untyped> {
  const { result, error } = JSON.parse((await post(JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }))).text);
  return result ?? error;
}

const base64 = (text: string): string => Buffer.from(text).toString("base64");
const sourceOf = (...lines: readonly string[]): string =>
  base64(module("M", "EXTENDS Integers, Sequences, FiniteSets, TLC, Variants, IOUtils, Json", ...lines));

interface Client {
  readonly spec: Untyped;
  readonly ask: (method: string, params?: object) => Promise<Untyped>;
  /** Assumes a transition, and calls `nextStep` unless it is disabled. Returns the status, or the error's message. */
  readonly take: (transitionId: number, params?: object) => Promise<string>;
}

async function withSpec(params: object, use: (client: Client) => Promise<void>): Promise<void> {
  const { sessionId, specParameters: spec, message } = await call("loadSpec", params);
  expect(message).toBeUndefined();
  const ask: Client["ask"] = (method, own) => call(method, { sessionId, ...own });
  const take: Client["take"] = async (transitionId, own) => {
    const { status, message: problem } = await ask("assumeTransition", { transitionId, checkEnabled: true, ...own });
    if (status === "ENABLED" || status === "UNKNOWN") await ask("nextStep");
    return status ?? problem;
  };
  await use({ spec, ask, take }).finally(() => ask("disposeSpec"));
}

const labelsOf = (parts: readonly { labels: string[] }[]): string =>
  parts.map(({ labels }) => labels.join("+")).join(" ");
const int = (n: number) => ({ "#bigint": `${n}` });

const lift = {
  sources: [
    sourceOf(
      "VARIABLES",
      "  \\* @type: Int;",
      "  floor,",
      "  \\* @type: Seq({to: Int, by: Str});",
      "  calls,",
      "  \\* @type: Parked(UNIT) | Moving(Int);",
      "  mode",
      'Init == calls = <<>> /\\ mode = Variant("Parked", UNIT) /\\ ((Ground:: floor = 0) \\/ (Above:: floor \\in 1..2))',
      'Call(n) == Call:: ((Up:: n > floor) \\/ (Down:: n < floor)) /\\ calls\' = Append(calls, [to |-> n, by |-> "a"])',
      "Move == IF calls = <<>> THEN Stay:: UNCHANGED <<floor, calls>> ELSE Go:: floor' = calls[1].to /\\ calls' = Tail(calls)",
      'Next == (Move /\\ mode\' = Variant("Moving", floor)) \\/ \\E n \\in Nat : Call(n) /\\ UNCHANGED <<floor, mode>>',
      "Bounds == (Low:: floor >= 0) /\\ \\A n \\in {9} : LET m == n IN (High(n):: floor < m) /\\ (Few(n):: Len(calls) < m)",
      "Idle == Idle:: calls = <<>>",
      "Rises == Rises:: floor' >= floor",
      "\\* @type: Seq(Int);",
      "View == <<floor>>",
    ),
  ],
  invariants: ["Bounds", "Idle", "Rises"],
  exports: ["View"],
};

test("transitions and invariants are split and labelled", () =>
  withSpec(lift, async ({ spec }) => {
    expect(Object.values<Untyped>(spec).map(labelsOf)).toEqual([
      "Ground Above",
      "Call+Down+Up Stay Go",
      "Low Idle High Few",
      "Rises",
    ]);
  }));

test("a session stands for all behaviours that fit it", () =>
  withSpec(lift, async ({ ask, take }) => {
    const assume = async (equalities: object) => (await ask("assumeState", { equalities, checkEnabled: true })).status;
    const check = async (invariantId: number, kind = "STATE") =>
      (await ask("checkInvariant", { invariantId, kind })).invariantStatus;
    expect([await take(1), await take(2), await take(0)]).toEqual(["ENABLED", "DISABLED", "ENABLED"]);
    expect([await assume({ calls: [{ to: 1, by: "a" }] }), await assume({ floor: int(1) })]).toEqual([
      "ENABLED",
      "DISABLED",
    ]);
    await ask("assumeTransition", { transitionId: 2 });
    // before nextStep, a state invariant is about the old state
    expect([await check(1), await check(0, "ACTION"), await check(2)]).toEqual(["VIOLATED", "VIOLATED", "SATISFIED"]);
    expect((await ask("nextStep")).newStepNo).toBe(3);
    expect([await check(1), await check(0, "ACTION")]).toEqual(["SATISFIED", "VIOLATED"]);
    const { trace, state, operatorValue } = await ask("query", {
      kinds: ["TRACE", "STATE", "OPERATOR"],
      operator: "View",
    });
    expect(trace.states.map(({ floor }: Untyped) => floor)).toEqual([2, 2, 1].map(int));
    expect(state).toEqual({ "#meta": { index: 2 }, floor: int(1), calls: [], mode: { tag: "Moving", value: int(2) } });
    expect([operatorValue, trace["#meta"].varTypes.floor, await assume(state)]).toEqual([[int(1)], "Int", "ENABLED"]);
    await ask("compact", { snapshotId: 0 });
    expect((await ask("query", { kinds: ["TRACE"] })).trace.states).toEqual([{ ...state, "#meta": { index: 0 } }]);
    expect(await check(0, "ACTION")).toBe("UNKNOWN");
  }));

test("nextModel excludes values until a rollback, and applyInOrder stops at an error", () =>
  withSpec(lift, async ({ ask, take }) => {
    await take(1);
    const next = { method: "nextModel", params: { operator: "View" } };
    const back = (snapshotId: number) => ({ method: "rollback", params: { snapshotId } });
    const { calls } = await ask("applyInOrder", { calls: [next, next, next, back(2), next, back(9), next] });
    const summary = calls.map(
      ({ result, error }: Untyped) => error?.code ?? result.snapshotId ?? `${result.hasOld} ${result.hasNext}`,
    );
    expect(summary).toEqual(["TRUE TRUE", "TRUE FALSE", "FALSE FALSE", 2, "TRUE TRUE", -32602]);
  }));

test("errors have Apalache's codes", () =>
  withSpec(lift, async ({ ask, take }) => {
    await take(0);
    const errors = [
      await call("fly"),
      await call("nextStep", { sessionId: "none" }),
      await call("loadSpec", { sources: [sourceOf("Init ==")] }),
      await ask("query", { kinds: ["OPERATOR"], operator: "Idle" }),
      await ask("query", { kinds: ["STATE"], colour: 1 }),
      await ask("assumeTransition", { transitionId: 3 }),
      await ask("assumeTransition", { transitionId: -1 }),
      await ask("assumeState", { equalities: { floor: "one" } }),
      await ask("assumeState", { equalities: { calls: [{ to: 1 }] } }),
      await ask("assumeState", { equalities: { roof: 1 } }),
    ];
    expect(errors.map(({ code }) => code)).toEqual([-32601, -32404, 255, -32603, ...Array(6).fill(-32602)]);
  }));

const counter = (next: string, ...more: readonly string[]) => ({
  sources: [sourceOf("VARIABLE x", "Init == x = 0", ...more, `Next == ${next}`)],
});

test.each([
  ["a false assumption", counter("x' = x", "ASSUME FALSE"), /^DISABLED/],
  ["an undefined step", counter("x' = 1 \\div x"), /^ENABLED UNKNOWN/],
  ["a step that no undefined value enables", counter("1 \\div x > 0 /\\ x > 0 /\\ x' = x"), /^ENABLED DISABLED/],
  ["an omitted sequence", counter("\\E s \\in Seq({1}) : Len(s) > 7 /\\ x' = 1"), /^ENABLED UNKNOWN/],
  [
    "a failed Assert beside a step",
    counter(`\\E n \\in 0..1 : Assert(n = 0, "no") /\\ x' = n`),
    /^ENABLED Evaluation error/,
  ],
  ["the environment", counter(`"TALUS_TEST_VARIABLE" \\in DOMAIN IOEnv /\\ x' = x`), /^ENABLED DISABLED/],
])("the statuses with %s", (_, params, statuses) =>
  withSpec(params, async ({ take }) => expect(`${await take(0)} ${await take(0)}`).toMatch(statuses)),
);

test("each arm of a CASE is a transition with its own guard, as in Apalache", () =>
  withSpec(counter("CASE x = 0 -> x' = 1 [] x < 5 -> x' = 2 [] OTHER -> x' = 3"), async ({ take }) =>
    expect([await take(0), await take(2), await take(1)]).toEqual(["ENABLED", "DISABLED", "ENABLED"]),
  ));

test("Gen rules out DISABLED, also after compact", () => {
  const lines = [
    "EXTENDS Apalache",
    "VARIABLE",
    "\\* @type: Set(Int);",
    "x",
    "Init == x = Gen(2)",
    "Next == x' = x /\\ x # x",
  ];
  return withSpec({ sources: [base64(module("M", ...lines))] }, async ({ ask, take }) => {
    await take(0);
    expect(await take(0)).toBe("UNKNOWN");
    await ask("rollback", { snapshotId: 2 });
    await ask("compact", { snapshotId: 0 });
    expect(await take(0)).toBe("UNKNOWN");
  });
});

test("a trace invariant is checked, and its history is not shown", () =>
  withSpec({ ...counter("x' = x + 1", "Short(h) == Len(h) < 2"), invariants: ["Short"] }, async ({ ask, take }) => {
    await take(0);
    await take(0);
    const { trace } = await ask("checkInvariant", { invariantId: 0 });
    expect([trace.vars, trace.states[1]]).toEqual([["x"], { "#meta": { index: 1 }, x: int(1) }]);
  }));

test("a spec reads and writes no file", async () => {
  const folder = temporaryFolder({ "data.json": "41" }).replaceAll("\\", "/");
  const next = `(x' = JsonDeserialize("${folder}/data.json")) \\/ (JsonSerialize("${folder}/out.json", <<1>>) /\\ x' = 1)`;
  await withSpec(counter(next), async ({ take }) => {
    await take(0);
    await take(1);
    expect(existsSync(`${folder}/out.json`)).toBe(false);
  });
  await withSpec(counter(next), async ({ take }) =>
    expect([await take(0), await take(0)]).not.toEqual(["ENABLED", "ENABLED"]),
  );
});

test("a call that exceeds its time or memory ends alone", () =>
  withSpec(
    {
      ...counter(
        "x' \\in {x + 1, x + 10}",
        "RECURSIVE Twice(_, _)",
        "Twice(s, n) == IF n = 0 THEN s ELSE Twice(s \\o s, n - 1)",
        "Huge == Len(Twice(<<x>>, 26))",
        "Slow == \\E a, b, c \\in 1..9000 : (a * b * c + x) % 7 = 8",
      ),
      exports: ["Huge", "Slow"],
    },
    async ({ ask, take }) => {
      await take(0);
      await take(0);
      await ask("assumeState", { equalities: { x: 10 } });
      expect((await ask("query", { kinds: ["OPERATOR"], operator: "Slow", timeoutSec: 1 })).message).toMatch(
        /time limit/,
      );
      expect((await ask("query", { kinds: ["OPERATOR"], operator: "Huge" })).message).toMatch(/memory limit/);
      expect((await ask("assumeState", { equalities: { x: 1 }, checkEnabled: true })).status).toBe("DISABLED");
      expect([await take(0), (await ask("query", { kinds: ["TRACE"] })).trace.states[1].x]).toEqual([
        "ENABLED",
        int(10),
      ]);
    },
  ));

test("the number of loaded specs is limited", async () => {
  const loads = await Promise.all([1, 2, 3, 4].map(() => call("loadSpec", counter("x' = x"))));
  expect(loads.flatMap(({ message }) => message ?? [])).toEqual([expect.stringContaining("--max-specs")]);
  for (const { sessionId } of loads) await call("disposeSpec", { sessionId });
});

const health = '{"jsonrpc": "2.0", "id": 1, "method": "health"}';
const gzipped = { "content-encoding": "gzip" };

test.each<[name: string, send: () => ReturnType<typeof post>, status: number, text: string]>([
  ["gzip", () => post(zlib.gzipSync(health), gzipped), 200, '"OK"'],
  ["GET", () => post("", {}, "GET"), 405, "POST"],
  ["an origin", () => post(health, { origin: "http://localhost" }), 403, "web pages"],
  ["another host name", () => post(health, { host: "localhost.test" }), 403, "Host"],
  ["a form", () => post(health, { "content-type": "text/plain" }), 415, "content type"],
  ["a large body", () => post(health.padEnd(2 ** 24 + 1)), 413, "16 MB"],
  ["a body that becomes large", () => post(zlib.gzipSync(health.padEnd(2 ** 24 + 1)), gzipped), 413, "16 MB"],
  ["broken gzip", () => post(health, gzipped), 400, "gzip"],
  ["deep nesting", () => post("[".repeat(100_000)), 200, "nested"],
  ["broken JSON", () => post("{"), 200, "-32700"],
  ["a batch", () => post(`[${health}]`), 200, "-32600"],
])("a request with %s", async (_, send, status, text) =>
  expect(await send()).toEqual({ status, text: expect.stringContaining(text) }),
);

test("a request with zstd has the same limits", async () => {
  const bodies = [health, health.padEnd(2 ** 24 + 1)].map((text) => zlib.zstdCompressSync(text));
  const responses = await Promise.all([...bodies, health].map((body) => post(body, { "content-encoding": "zstd" })));
  expect(responses.map(({ status }) => status)).toEqual([200, 413, 400]);
});

test.each([
  [() => ["apalache", "server"], /does not serve gRPC[^]*talus quint verify/],
  [() => [...serverLine, `--port=${port}`], /cannot listen/],
  [() => [...serverLine, "--port=70000"], /at most 65535/],
])("the server does not start: %#", async (words, message) => {
  const { code, stdout } = await talus.run(words(), {}, { ownProcess: true });
  expect([code, stdout]).toEqual([255, expect.stringMatching(message)]);
});

test.runIf(hasQuint)("Quint's JSON has its labels, names and types", async () => {
  const text = `module m {
    var items: List[int]
    action init = items' = []
    action push = { val __label_Push = true; nondet n = 1.to(100000).oneOf(); items' = items.append(n) }
    action clear = { val __label_Clear = true; all { items.length() > 0, items' = [] } }
    action step = any { push, clear }
    val short = items.length() < 1
    val total = items.length()
  }`;
  const folder = temporaryFolder({ "m.qnt": text });
  quint(["compile", "m.qnt", "--target=json", "--out=m.json"], folder);
  const sources = [base64(readFileSync(join(folder, "m.json"), "utf8"))];
  await withSpec({ sources, format: "qnt", invariants: ["short"], exports: ["total"] }, async ({ spec, ask, take }) => {
    expect(labelsOf(spec.nextTransitions)).toBe("Push Clear");
    expect([await take(0), await take(1), await take(0)]).toEqual(["ENABLED", "DISABLED", "ENABLED"]);
    await ask("assumeState", { equalities: { items: [77] } });
    expect((await ask("checkInvariant", { invariantId: 0 })).trace.states[1].items).toEqual([int(77)]);
    expect((await ask("query", { kinds: ["OPERATOR"], operator: "total" })).operatorValue).toEqual(int(1));
  });
});

const client = process.env.TALUS_RPC_CLIENT ?? "";
const hasClient = installed(
  client !== "" && existsSync(join(client, "apalache_rpc")),
  "the Python package apalache-rpc-client, which .ci/run installs in TALUS_RPC_CLIENT",
);

test.runIf(hasClient)("the guide's client in Python prints what the guide says", async () => {
  const guide = readFileSync(new URL("../../../docs/guide/lock-step.md", import.meta.url), "utf8");
  const blocks = [...guide.matchAll(/^```(?:tla|\w+ (\S+))\n([\s\S]*?)^```$/gm)];
  const files = Object.fromEntries(blocks.map(([, name = "Quota.tla", text]) => [name, text]));
  const place = { cwd: temporaryFolder(files), env: { ...process.env, PYTHONPATH: client, no_proxy: "localhost" } };
  expect((await promisify(execFile)("python3", ["client.py", `${port}`], place)).stdout).toBe(files["client.out"]);
});
