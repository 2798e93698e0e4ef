// The memory budget, and the framing of messages between processes.
import { mkdtempSync, closeSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { frameReader, writeFrame } from "../../src/runtime/frames.node.ts";
import {
  allowForZ3,
  defaultMegabytes,
  heapOfWorker,
  megabytesOfProcess,
  residentLimit,
} from "../../src/runtime/memory.node.ts";

// In megabytes. The default is 60% of the available memory, but leaves at least 300. Without a container limit, Node
// reports 0 or a huge number.
test.each([
  { machine: 10_000, container: 0, budget: 6000 },
  { machine: 10_000, container: 2 ** 44, budget: 6000 },
  { machine: 10_000, container: 1000, budget: 600 },
  { machine: 10_000, container: 512, budget: 212 },
])("the default budget with a container limit of $container MB is $budget MB", ({ machine, container, budget }) => {
  expect(defaultMegabytes(machine * 2 ** 20, container * 2 ** 20, Infinity)).toBe(budget);
});

test("the default budget is a share of a parent group's limit, which Node does not report", () => {
  expect(defaultMegabytes(256 * 2 ** 30, 0, 8 * 2 ** 30)).toBe(4915);
});

test.each([512, 1024, 2048, 3000])("with Z3, the resident limit stays below a container of %i MB", (container) => {
  const limit = residentLimit(defaultMegabytes(2 ** 40, container * 2 ** 20, Infinity), container);
  allowForZ3();
  expect(limit()).toBe(container - 120);
});

test("on a large machine, Z3 gets its whole allowance", () => {
  const limit = residentLimit(6000, 10_000);
  expect(limit()).toBe(6180);
  allowForZ3();
  expect(limit()).toBe(7204);
});

test("workers and processes share one budget", () => {
  expect(heapOfWorker(400, 4)).toBe(100);
  expect(megabytesOfProcess(2000, 1)).toBe(2000);
  expect(megabytesOfProcess(2000, 4)).toBeLessThan(500); // each further process also has an overhead
});

test.each([1, 3, 7, 10_000])("frames are read from chunks of %i bytes, except a truncated one", (size) => {
  const messages = [{ n: 2n ** 70n }, "", new Map([[1, "x".repeat(500)]])];
  const folder = mkdtempSync(join(tmpdir(), "talus-frames-"));
  const pipe = openSync(join(folder, "pipe"), "w");
  for (const message of [...messages, "cut"]) writeFrame(pipe, message);
  closeSync(pipe);
  const bytes = readFileSync(join(folder, "pipe")).subarray(0, -1);
  rmSync(folder, { recursive: true });
  const received: unknown[] = [];
  const read = frameReader((message) => received.push(message));
  for (let at = 0; at < bytes.length; at += size) read(bytes.subarray(at, at + size));
  expect(received).toEqual(messages);
});
