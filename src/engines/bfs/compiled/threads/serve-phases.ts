import type { MessagePort } from "node:worker_threads";
import { mayLoseThread } from "../../../../runtime/index.ts";
import { markPhase } from "../../../../runtime/mark-phase.ts";
import { Kernel } from "../kernel.ts";
import { DiskFailure } from "../../disk/disk.ts";
import { fillFile, openFile } from "../../disk/file-access.node.ts";
import { FingerprintSet } from "../../store/fingerprint-set.ts";
import type { InvariantTasks } from "./invariant-tasks.ts";
import { TaskBoard } from "./task-board.ts";
import type { HelperNews, PhaseRequest } from "./task-threads.ts";
import { Tasks } from "./tasks.ts";

/** The body of a helper of the compiled search: claims and runs the tasks of each phase that it is sent, until the port is
 *  closed. Only a thread that has read the spec has `invariantsOf`. */
export async function servePhases(
  port: MessagePort,
  invariantsOf?: (set: FingerprintSet) => InvariantTasks,
): Promise<void> {
  let set: FingerprintSet | undefined;
  let known: Tasks | undefined;
  const post = (news: HelperNews): void => port.postMessage(news);
  let [hasFailed, kernelBytes] = [false, 0];
  const serve = (request: PhaseRequest): void => {
    const { phase, thread, slots, features, atoms, circuit, table, invariants } = request;
    set ??= new FingerprintSet(atoms !== null, openFile);
    known ??= new Tasks(set, atoms, fillFile);
    const tasks = known;
    if (circuit !== undefined) tasks.kernel = new Kernel(circuit.code, circuit.words, circuit.maxStepBytes);
    if (table !== undefined) set.attach(table);
    if (invariants !== undefined) {
      tasks.invariants ??= invariantsOf?.(set);
      tasks.invariants?.use(invariants);
    }
    tasks.open(slots, features);
    const board = new TaskBoard(request.board);
    for (let task = board.claim(thread); task >= 0; task = board.claim(thread)) {
      mayLoseThread();
      board.run(task, (index) => tasks.run(phase, index));
    }
    markPhase?.("idle");
    const bytes = tasks.kernel?.bytes ?? 0;
    if (bytes !== kernelBytes) post({ kind: "kernel", bytes });
    kernelBytes = bytes;
  };
  port.on("message", (request: PhaseRequest) => {
    try {
      if (!hasFailed) serve(request);
    } catch (error) {
      hasFailed = true;
      post({ kind: "failed", error, disk: error instanceof DiskFailure ? error.message : null });
    }
  });
  await new Promise((resolve) => port.once("close", resolve));
  set?.close();
}
