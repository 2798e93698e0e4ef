// Runs the built command under the Node that runs this script: the supervisor, worker threads, both solvers, the
// compiled search, the files and the language server. `node smoke.js PACKAGE COMPILED` tests an installed package
// instead of this checkout, and also checks COMPILED, the output of Quint's compiler for specs/quint/lease.qnt.
import { spawn, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

const [root = fileURLToPath(new URL("..", import.meta.url)), compiled] = process.argv.slice(2).map((p) => resolve(p));
const command = join(root, "bin", "talus.js");
const cwd = mkdtempSync(join(tmpdir(), "talus-smoke-"));
const place = { cwd, encoding: "utf8", timeout: 600_000 };
cpSync(join(root, "specs", "classics"), join(cwd, "my specs"), { recursive: true });

function report(name, isRight, output) {
  const result = isRight && !/\(node:\d+\)/.test(output) ? "ok" : `FAILED\n${output}`;
  process.stdout.write(`Node ${process.version} on ${process.platform}, ${name}: ${result}\n`);
  if (result !== "ok") process.exitCode = 1;
}

/** Runs the command, expects this exit code and output, and returns the output. */
function expectRun(name, words, code, pattern, environment = {}) {
  const env = { ...process.env, ...environment };
  const { status, stdout, stderr } = spawnSync(process.execPath, [command, ...words], { ...place, env });
  report(name, status === code && pattern.test(stdout + stderr), `${stdout}${stderr}exit code ${status}`);
  return stdout + stderr;
}

const [peterson, ring] = ["Peterson.tla", "TokenRing.tla"].map((name) => join("my specs", name));
const buggy = [peterson, "--config", join("my specs", "Peterson_Buggy.cfg"), "--out", join("out dir", "a")];
const checked = expectRun("check", ["check", ...buggy, "--engine", "bounded", "--solver", "z3"], 12, /is violated/);

const suggested = /To see why: talus (.*)/.exec(checked)?.[1];
const pasted = spawnSync(`"${process.execPath}" "${command}" ${suggested}`, { ...place, shell: true });
report("the suggested command", /is violated/.test(pasted.stdout), `${suggested}\n${pasted.stdout}${pasted.stderr}`);

expectRun("prove", ["prove", peterson, "--json"], 0, /"verdict": ?"proved"/);
const ledger = join(root, "specs", "integers", "Ledger.tla");
expectRun("prove with Z3", ["prove", ledger, "--json"], 0, /"verdict": ?"proved"/);

const explore = ["explore", ring, "--workers", "2"];
const allStates = "25,?600 distinct";
const inKernel = /"distinct": ?25600\b[^]*"compiledStates": ?[1-9]/;
expectRun("the compiled search", [...explore, "--compile", "always", "--json"], 0, inKernel);
const littleRoom = { TALUS_TUNING: "disk.shares.table=0.005,disk.shares.queue=0.00125" };
const spilled = new RegExp(`${allStates}[^]*Spilling states`);
expectRun("spilling", [...explore, "--memory", "96", "--spill", "my specs"], 0, spilled, littleRoom);
expectRun("a checkpoint", [...explore, "--checkpoint", "saved", "--depth", "3"], 0, /distinct/);
expectRun("resuming", [...explore, "--checkpoint", "saved"], 0, new RegExp(`${allStates}[^]*Resumed from`));

expectRun("test", ["test", join("my specs", "Peterson.cfg")], 0, /Peterson/);
if (compiled !== undefined) expectRun("Quint", ["check", compiled, "--engine", "bounded", "-k", "2"], 0, /No error/);

/** Opens a module with an unknown name in the language server, and returns the output up to its diagnostic. */
function diagnose() {
  const server = spawn(process.execPath, [command, "lsp"], { cwd, timeout: place.timeout });
  const send = (message) => {
    const body = JSON.stringify({ jsonrpc: "2.0", ...message });
    server.stdin.write(`Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
  };
  const [path, text] = [join(cwd, "my specs", "Typo.tla"), "---- MODULE Typo ----\nA == Missing\n====\n"];
  writeFileSync(path, text);
  send({ id: 1, method: "initialize", params: { processId: null, rootUri: null, capabilities: {} } });
  let output = "";
  server.stdout.once("data", () => {
    send({ method: "initialized", params: {} });
    const textDocument = { uri: pathToFileURL(path).href, languageId: "tlaplus", version: 1, text };
    send({ method: "textDocument/didOpen", params: { textDocument } });
  });
  for (const stream of [server.stdout, server.stderr])
    stream.on("data", (chunk) => {
      output += chunk;
      if (output.includes("Missing")) server.stdin.end();
    });
  return new Promise((done) => server.on("close", () => done(output)));
}

const diagnostics = await diagnose();
report("lsp", /publishDiagnostics.*Missing/.test(diagnostics), diagnostics);
rmSync(cwd, { recursive: true, force: true, maxRetries: 5 });
