// A setup file: skips the tests that plan.json does not list, and logs the others.
import { appendFileSync, readFileSync } from "node:fs";
import { beforeEach, expect } from "vitest";
import { keepNoWorkers } from "../../../src/runtime/worker-pool.node.ts";
import { state } from "./switch.js";

const { file, ids } = JSON.parse(readFileSync("plan.json", "utf8")).find(({ file }) =>
  expect.getState().testPath.endsWith(file),
);

function log(event) {
  const line = JSON.stringify({ ...event, file, hits: [...state.hits], seconds: performance.now() / 1000 });
  appendFileSync("events.log", `${line}\n`);
  state.hits.clear();
}

keepNoWorkers(); // a thread logs each site only once
state.isBuffered = true;
log({ kind: "file" });

beforeEach(({ task, skip, onTestFinished }) => {
  if (ids !== undefined && !ids.includes(task.id)) skip();
  const { id } = task;
  log({ kind: "start", id });
  onTestFinished(() => log({ kind: task.result.state === "fail" ? "fail" : "pass", id }));
});
