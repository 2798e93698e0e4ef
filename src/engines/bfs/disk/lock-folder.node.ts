import fs from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { startTimeOf } from "../../../base/platform.node.ts";
import { DiskFailure } from "./disk.ts";

/** Marks a checkpoint folder as used by this process, and returns a function that releases it. Throws `DiskFailure` if
 *  a live process of this machine uses it.
 *
 *  The lock of another machine is taken over, since a rescheduled job must be able to resume. That is safe: files have
 *  unique names and never change, so two runs can make each other fail, but not answer wrongly. */
export function lockFolder(folder: string): () => void {
  const path = join(folder, "talus-checkpoint.lock");
  const owner = fs.existsSync(path) ? fs.readFileSync(path, "utf8") : "";
  const pid = Number.parseInt(owner, 10);
  if (pid > 0 && owner === identityOf(pid)) throw new DiskFailure(`process ${pid} is using ${folder}`);
  fs.writeFileSync(path, identityOf(process.pid) ?? "");
  return () => fs.rmSync(path, { force: true });
}

/** Identifies a process by its id, host and start time; null if it has ended. */
function identityOf(pid: number): string | null {
  const startTime = startTimeOf(pid);
  return startTime === null ? null : `${pid} ${hostname()} ${startTime}`;
}
