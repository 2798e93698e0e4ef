// Jobs that run on this machine, without a queue.
import { expect, test } from "vitest";
import { bundleOf, jobStarter, newJob, runJob } from "../../../src/commands/jobs/index.ts";
import { localRunner } from "./local-runner.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import type { ModelRequest } from "../../../src/frontend/model/index.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import type { Evidence } from "../../../src/semantics/verdict/evidence.ts";
import { verdictOf } from "../../../src/semantics/verdict/conclude.ts";

const signal = new AbortController().signal;

/** Runs one engine as jobs, two at a time, and returns their merged result. */
function runAsJobs(request: ModelRequest, engine: "bounded" | "walks"): Promise<Evidence> {
  const model = readModel(request, diskHost());
  const bundle = bundleOf(model);
  return new Promise((resolve, reject) => {
    const start = jobStarter(model, bundle.hash, localRunner(bundle, 2));
    start(engine, { length: 5 }, (event) => (event.kind === "answer" ? resolve(event.answer) : reject(event)));
  });
}

test("an engine that runs as jobs has the verdict of a single search", async () => {
  const correctModel = { spec: "specs/small/Counter.tla" };
  const buggyModel = { ...correctModel, config: "specs/small/Counter_Short.cfg" };
  const buggy = await runAsJobs(buggyModel, "bounded");
  expect(verdictOf(buggy)).toMatchObject({ kind: "violated", property: "Short" });
  const correct = await runAsJobs(correctModel, "bounded");
  expect(verdictOf(correct)).toMatchObject({ kind: "holds", depth: 5, complete: false });
  const walks = await runAsJobs(buggyModel, "walks");
  expect(verdictOf(walks).kind).toBe("violated");
});

test("a job cannot read files or environment variables outside its bundle", async () => {
  const text = (value: string): string => `---- MODULE M ----
EXTENDS IOUtils, Json, TLC, Sequences
VARIABLE x
Init == x = ${value}
Next == UNCHANGED x
====`;
  const options = { timeoutSeconds: 30 };
  const verdictOfJob = async (value: string): Promise<unknown> => {
    const bundle = bundleOf(readModel({ spec: "M.tla" }, memoryHost({ "M.tla": text(value) })));
    const job = newJob({ bundle: bundle.hash, request: { spec: "M.tla" }, engine: "explore", options });
    return verdictOf(await runJob(job, bundle, signal));
  };
  // The name depends on the search, so the file is not packed in advance.
  expect(await verdictOfJob('JsonDeserialize(IF TLCGet("distinct") # 77 THEN "package.json" ELSE "")')).toMatchObject({
    kind: "unknown",
    detail: 'the spec reads the file "package.json", which jobs cannot access',
  });
  expect(await verdictOfJob("IOEnv.PATH")).toMatchObject({
    kind: "unknown",
    detail: "the spec reads environment variables, which jobs cannot access",
  });
  expect(await verdictOfJob("1")).toMatchObject({ kind: "holds", complete: true });
});
