// Portable traces load in the Rust crate `itf`, in `itf-py`, and in Talus.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { assert, expect, test } from "vitest";
import { withPortableMeta } from "../../../src/core/trace/portable-itf.ts";
import {
  type Answer,
  check,
  filesOf,
  induct,
  memoryHost,
  type Model,
  type ModelRequest,
  readModel,
  replay,
  simulate,
  tests,
  toJson,
} from "../../../src/index.ts";
import { module } from "../../apps/cli/talus.ts";
import { installed } from "../../installed.ts";

const readers = process.env.TALUS_ITF_READERS ?? "";
const hasReaders = installed(
  existsSync(join(readers, "bin/read-itf")),
  "the ITF readers that .ci/run installs, in TALUS_ITF_READERS",
);

const config = "INIT Init NEXT Next CONSTANT Sender = ann INVARIANT Silent";
const files = {
  "Post.tla": module(
    "Post",
    "EXTENDS Naturals",
    "CONSTANT Sender",
    "VARIABLES\n\\* @type: Set({ from: NODE, size: Int });\nsent,\n\\* @type: Int;\nup",
    'Init == sent = {} /\\ up = [n \\in {"node-1", "_2"} |-> TRUE]',
    "Next == \\E n \\in 1..1000 : sent' = {[from |-> Sender, size |-> n]} /\\ UNCHANGED up",
    "Silent == sent = {}",
    "Shown == [sent |-> sent]",
  ),
  "Post.cfg": config,
  "Alias.cfg": `${config} ALIAS Shown`,
};

const python = `
import json, sys, itf_py
for message in itf_py.trace_from_json(json.load(sys.stdin)).states[-1].values["sent"]: print(message["from"])`;

function outputOf(program: string, args: readonly string[], input: string): string {
  const env = { ...process.env, PYTHONPATH: join(readers, "python") };
  const { stdout, stderr } = spawnSync(program, args, { input, env, encoding: "utf8" });
  return stdout + stderr;
}

type Command = (model: Model) => Promise<Answer>;

/** Returns the first ITF file of a command, and what `replay` says about it. */
async function written(command: Command, request: Partial<ModelRequest>) {
  const modelWith = (more = {}) => readModel({ spec: "Post.tla", ...request }, memoryHost({ ...files, ...more }));
  const file = filesOf(await command(await modelWith()), new Date(), new Date()).find(({ name }) =>
    name.endsWith(".itf.json"),
  );
  assert(file !== undefined);
  const { verdict, property } = toJson(await replay(await modelWith({ "t.json": file.text }), { trace: "t.json" }));
  return { text: file.text, replayed: { verdict, property } };
}

test.each<[string, Command, Partial<ModelRequest>]>([
  ["model values", tests, {}],
  ["types and a mismatch", tests, { typedItf: true }],
  ["an ALIAS", (model) => check(model, { engines: ["explore"], workers: 1 }), { config: "Alias.cfg" }],
  ["witnesses", (model) => simulate(model, { workers: 1, walks: 1 }), {}],
  ["a hypothesis", (model) => induct(model, { candidate: ["Init"], workers: 1 }), {}],
])("a portable trace with %s is read", async (_, command, request) => {
  const plain = await written(command, request);
  const { text, replayed } = await written(command, { ...request, portableItf: true });
  expect(replayed).toEqual(plain.replayed);
  expect(["rejected", "error"]).not.toContain(replayed.verdict);
  if (!hasReaders) return;
  const sender = /^(ModelValue_)?ann\n$/;
  const rust = (input: string): string => outputOf(join(readers, "bin/read-itf"), [], input);
  expect(rust(plain.text)).toContain("expected a string");
  expect(rust(JSON.stringify(withPortableMeta(JSON.parse(plain.text))))).toMatch(sender);
  expect(rust(text)).toMatch(sender);
  expect(outputOf("python3", ["-c", python], text)).toMatch(sender);
});
