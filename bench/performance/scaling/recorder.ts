// Node preloads this file into each thread of Talus. It appends each mark, with the clocks, to the file that
// TALUS_MARKS names. Linux only.
import { openSync, readSync, writeSync } from "node:fs";
import { isMainThread, threadId } from "node:worker_threads";
import { type MarkPhase, markPhaseKey } from "../../../src/runtime/mark-phase.ts";
import type { Mark } from "./replay.ts";

function recorder(path: string): MarkPhase {
  const log = openSync(path, "a");
  const statistics = openSync("/proc/thread-self/schedstat", "r");
  const buffer = Buffer.alloc(64);
  return (phase, ...values) => {
    // this call also makes the kernel update the clock of the thread
    const { user, system } = process.cpuUsage();
    const nanoseconds = Number.parseInt(buffer.toString("latin1", 0, readSync(statistics, buffer, 0, 64, 0)), 10);
    const clocks = { own: nanoseconds / 1e9, all: (user + system) / 1e6, wall: process.uptime() };
    writeSync(log, `${JSON.stringify({ phase, values, thread: threadId, ...clocks } satisfies Mark)}\n`);
  };
}

const path = process.env.TALUS_MARKS;
if (path !== undefined && !isMainThread) Reflect.set(globalThis, markPhaseKey, recorder(path));
