import { type MessagePort, receiveMessageOnPort } from "node:worker_threads";
import {
  deadlineIn,
  LimitReached,
  mayLoseThread,
  ThreadGrant,
  withEvaluationLimit,
} from "../../../../runtime/index.ts";
import { markPhase } from "../../../../runtime/mark-phase.ts";
import { invariant } from "../../../../base/invariant.ts";
import type { Diagnostic } from "../../../../core/diagnostic/diagnostic.ts";
import type { Problem } from "../../../../core/ir/ir.ts";
import { aspectOf } from "../../../shared/states/aspect.ts";
import { DiskFailure } from "../../disk/disk.ts";
import { openFile } from "../../disk/file-access.node.ts";
import { recordingDataFiles } from "../../checkpoint/model-identity.node.ts";
import { Explorer } from "../explorer.ts";
import type { Facts } from "../../../shared/states/facts.ts";
import type { Finding } from "../../../shared/states/finding.ts";
import { FingerprintSet } from "../../store/fingerprint-set.ts";
import type { HelperReply, HelperRequest } from "./helper-protocol.ts";
import type { HelperStart } from "../../expansion/helper-thread.ts";
import { planAtoms } from "../../liveness/atom-plan.ts";
import { searchTools } from "../../../shared/states/search-tools.ts";
import { SharedSearch } from "../../../shared/states/shared-search.ts";
import { StateCodec } from "../../store/state-codec.ts";
import type { Edges } from "../../store/state-graph.ts";
import { symmetryGroup } from "../../../shared/symmetry/symmetry.ts";
import { groupOfOrbits } from "../../../shared/symmetry/detected-orbits.ts";

/** Unwinds the evaluation of a helper when the search was stopped while it waited for room, or listed successors. */
class Stopped {}

/** Milliseconds between two looks at the round by a helper that has no processor. */
const pollMilliseconds = 2;

/** Serves the coordinator of a search on `port`, until that is closed: expands batches of states, level by level. */
export function runHelper(problem: Problem, start: HelperStart, port: MessagePort, now: () => number): Promise<void> {
  const deadline = deadlineIn(start.evaluationSeconds);
  const helper = new Helper(aspectOf(problem, start.aspect, start.addedToView), start, port, now);
  port.on("message", (request: HelperRequest) =>
    withEvaluationLimit({ timeoutSeconds: deadline.left() }, () => helper.answer(request)),
  );
  markPhase?.("idle");
  port.postMessage({ kind: "ready" } satisfies HelperReply);
  return new Promise<void>((resolve) => port.once("close", resolve)).then(() => helper.close());
}

class Helper {
  readonly #port: MessagePort;
  readonly #shared: SharedSearch;
  readonly #set: FingerprintSet;
  readonly #codec: StateCodec;
  readonly #explorer: Explorer;
  readonly #facts: Facts;
  readonly #maxOutputBytes: number;
  readonly #isAdmitted: () => boolean;
  readonly #dataFiles = new Map<string, string>();
  #limit: Extract<HelperReply, { kind: "level" }>["limit"] = null;

  constructor(given: Problem, start: HelperStart, port: MessagePort, now: () => number) {
    const { thread, threads, seed, maxViolations, fingerprints, orbits } = start;
    const problem = start.recordsDataFiles ? recordingDataFiles(given, this.#dataFiles) : given;
    const shared = new SharedSearch(threads, start.memory);
    const print = (text: string): void => port.postMessage({ kind: "note", text } satisfies HelperReply);
    const warn = (warning: Diagnostic): void => port.postMessage({ kind: "warning", warning } satisfies HelperReply);
    const isDetected = orbits !== undefined;
    const symmetry = (isDetected ? groupOfOrbits(orbits) : symmetryGroup(problem)).elements;
    const identity = { symmetry, fingerprints, hashSeed: start.hashSeed, isDetected, usesTwins: start.usesTwins };
    const tools = searchTools(problem, { mode: "bfs", shared, ...identity, seed, now, print, warn });
    if (!isDetected) tools.muted(() => tools.evaluator.assumption()); // its registers
    this.#port = port;
    this.#shared = shared;
    this.#facts = tools.facts;
    this.#set = new FingerprintSet(start.wantsGraph, openFile);
    this.#set.attach(start.set);
    this.#maxOutputBytes = start.maxOutputBytes;
    const grant = start.grant && new ThreadGrant(start.grant);
    this.#isAdmitted = () => grant?.admits(thread, pollMilliseconds) ?? true;
    this.#codec = new StateCodec(thread, threads, { maxSize: start.maxDictionarySize });
    this.#explorer = new Explorer({
      tools,
      thread,
      firstNumber: start.firstNumber,
      maxViolations,
      dropsChecks: start.dropsChecks,
      eagerThreads: start.eagerThreads,
      atoms: start.wantsGraph ? planAtoms(problem, seed) : null,
      set: this.#set,
      codec: this.#codec,
      room: () => this.#waitForRoom(),
      look: () => {
        if (shared.stopped) throw new Stopped();
      },
    });
  }

  answer(request: HelperRequest): void {
    switch (request.kind) {
      case "set":
        return this.#set.attach(request.memory);
      case "level": {
        for (const { thread, pages } of request.news) this.#codec.learn(thread, pages);
        this.#explorer.dropChecks(request.dropped);
        const edges: [number, Edges][] = [];
        if (request.speculation !== null) this.#explorer.beginSpeculation(request.speculation);
        const finding = this.#expandLevel(request, edges);
        markPhase?.("reply");
        const expanded = this.#explorer.endSpeculation();
        this.#shared.leaveLevel();
        const states = this.#explorer.takeStates();
        const { counts, bytes } = this.#explorer;
        this.#reply({
          kind: "level",
          states,
          expanded,
          rest: this.#explorer.takeRest(),
          violations: this.#explorer.violations.splice(0),
          dataFiles: this.#dataFiles,
          limit: this.#limit,
          news: this.#codec.news(),
          counts,
          bytes,
          diameter: this.#facts.diameter,
          finding,
          edges,
        });
        markPhase?.("idle");
      }
    }
  }

  close(): void {
    this.#set.close();
  }

  #reply(reply: HelperReply): void {
    this.#port.postMessage(reply);
  }

  #expandLevel(
    { batches, steps }: Extract<HelperRequest, { kind: "level" }>,
    edges: [number, Edges][],
  ): Finding | null {
    const shared = this.#shared;
    const explorer = this.#explorer;
    try {
      for (let i = this.#claim(batches.length); i < batches.length; i = this.#claim(batches.length)) {
        markPhase?.("batch", i);
        explorer.open(batches[i], i);
        while (explorer.left > 0) {
          if (shared.roomWanted) this.#waitForRoom();
          if (explorer.outputBytes >= this.#maxOutputBytes) shared.endRound();
          if (shared.isRoundOver) return null;
          mayLoseThread();
          const finding = explorer.next(steps + 1);
          if (finding === null) continue;
          shared.stop();
          return finding;
        }
        if (this.#set.isNumbered) edges.push([i, explorer.edges]);
      }
    } catch (error) {
      if (error instanceof Stopped) return null;
      if (!(error instanceof LimitReached)) throw error;
      this.#limit = error instanceof DiskFailure ? { disk: error.message } : "memory";
      shared.stop();
    }
    return null;
  }

  /** Takes the next of so many batches, once this thread may work; returns `count` or more if none is left. */
  #claim(count: number): number {
    const shared = this.#shared;
    while (!this.#isAdmitted()) {
      if (shared.roomWanted) this.#waitForRoom();
      if (shared.isRoundOver || shared.claim(0) >= count) return count;
    }
    return shared.claim();
  }

  /** Asks for room in the set of fingerprints, and waits until the coordinator has made it. */
  #waitForRoom(): void {
    const shared = this.#shared;
    if (!shared.roomWanted) shared.wantRoom();
    this.#reply({ kind: "full" });
    shared.park();
    for (
      let received = receiveMessageOnPort(this.#port);
      received !== undefined;
      received = receiveMessageOnPort(this.#port)
    ) {
      const request = received.message as HelperRequest; // the coordinator sends nothing else
      invariant(request.kind === "set", "within a level the coordinator only tells where the set of fingerprints is");
      this.#set.attach(request.memory);
    }
    if (shared.stopped) throw new Stopped();
  }
}
