import { outOfMemoryKills } from "../base/platform.node.ts";
import { deadlineIn } from "./clock.ts";
import { frameReader } from "./frames.node.ts";
import { causeOfDeath, maxErrorCharacters, send, takeChild } from "./supervise.node.ts";
import type { ChildMessage, Crash, Ending } from "./supervised-messages.ts";
import type { Child } from "./warm-child.node.ts";

/** A supervised process that keeps its state between requests. Unlike a `WarmChild`, it is never replaced. Its worker
 *  bundle calls `serveSupervisor`, and creates no external resource. */
export class ResidentChild<Request, Result> {
  readonly #name: string;
  readonly #megabytes: number;
  readonly #child: Promise<Child | Crash>;
  #hasStarted = false;
  /** How the process has ended; null while it runs. */
  #death: Ending<never> | Crash | null = null;
  /** Ends the running request. */
  #settle: (ending: Ending<Result> | Crash) => void = () => {};

  constructor(name: string, megabytes: number) {
    this.#name = name;
    this.#megabytes = megabytes;
    this.#child = takeChild().then(
      (started) => this.#watch(started),
      (error: Error) => ({ kind: "crash", message: `a process can be started (${error.message})`, stack: "" }),
    );
  }

  /** Sends a request, and kills the process if it has no result after `seconds`. After any ending but "done", the process
   *  is gone. Precondition: no other request is running. */
  async ask(request: Request, seconds: number): Promise<Ending<Result> | Crash> {
    const started = await this.#child;
    if ("kind" in started) return started;
    if (this.#death !== null) return this.#death;
    const { child, pipe } = started;
    const cancel = deadlineIn(seconds).onExpiry(() => this.#kill({ kind: "cut", reason: "timeout" }));
    const ending = new Promise<Ending<Result> | Crash>((resolve) => {
      this.#settle = resolve;
    });
    const start = { name: this.#name, megabytes: this.#megabytes, extraCertificates: undefined };
    if (this.#hasStarted) send(child, { kind: "again", request, directory: "." });
    else send(child, { kind: "start", ...start, data: { request, pipe, isWarm: true } });
    this.#hasStarted = true;
    return ending.finally(cancel);
  }

  end(): void {
    this.#kill({ kind: "cut", reason: "interrupted" });
  }

  #kill(cause: Ending<never> | Crash): void {
    this.#death ??= cause;
    this.#settle(this.#death);
    void this.#child.then((started) => "child" in started && started.child.kill("SIGKILL"));
  }

  #watch(started: Child): Child {
    const { child, pipe } = started;
    const earlierKills = outOfMemoryKills();
    let errors = "";
    const receive = (message: ChildMessage<never, Result>): void => {
      if (message.kind === "done") this.#settle(message);
      if (message.kind === "cut" || message.kind === "crash") this.#kill(message);
    };
    child.stdio[pipe]?.on("data", frameReader(receive));
    child.stderr?.on("data", (chunk: Buffer) => {
      errors = `${errors}${chunk}`.slice(-maxErrorCharacters);
    });
    child.on("message", (crash: Crash) => receive(crash));
    child.on("close", () => this.#kill(causeOfDeath(child, errors, earlierKills)));
    return started;
  }
}
