import type { RpcParameters, SessionMethod } from "../../../commands/api/explorer/parameters.ts";
import { rpcCodes } from "../../../commands/api/explorer/rpc-error.ts";
import type { Fields } from "../../../commands/api/explorer/session.ts";
import { ResidentChild } from "../../../runtime/resident-child.node.ts";
import type { CutReason } from "../../../runtime/supervised-messages.ts";
import { tuning } from "../../../runtime/tuning.ts";
import type { ServerSettings } from "./server-arguments.ts";

export interface SpecCall {
  readonly method: "loadSpec" | SessionMethod;
  readonly parameters: RpcParameters;
  /** Its time limit. */
  readonly seconds: number;
}

export type SpecReply =
  /** `compacted` is the state that `compact` has chosen, which its result does not show. */
  | { readonly kind: "result"; readonly fields: Fields; readonly compacted?: string }
  | { readonly kind: "error"; readonly code: number; readonly message: string };

const internal = (message: string): SpecReply => ({ kind: "error", code: rpcCodes.internal, message });

const causes: Readonly<Record<CutReason, string>> = {
  timeout: "The call has exceeded its time limit",
  memory: "The call has exceeded the memory limit",
  incomplete: "The call has overflowed the stack",
  interrupted: "The call was interrupted",
  killed: "The process of the call was killed",
};

/** A loaded spec, in a process of its own. If a call ends that process, the next call starts another and repeats the
 *  earlier calls in it. So only that call fails. The caller makes one call at a time. */
export class SpecProcess {
  readonly #settings: ServerSettings;
  #child: ResidentChild<SpecCall, SpecReply> | null = null;
  /** The calls that have changed the session, each with its reply as text; null if they are too many, or did not repeat. */
  #journal: { readonly call: SpecCall; readonly reply: string }[] | null = [];
  #journalCharacters = 0;
  #isEnded = false;

  constructor(settings: ServerSettings) {
    this.#settings = settings;
  }

  async call(method: SpecCall["method"], parameters: RpcParameters): Promise<SpecReply> {
    const seconds = Math.min(parameters.timeoutSec || Infinity, this.#settings.timeoutSeconds);
    const call = { method, parameters, seconds };
    if (this.#child === null && !(await this.#restore()))
      return internal("The session has lost its process, and cannot be restored; load the spec again");
    const reply = await this.#send(call);
    if (reply.kind === "result" && method !== "query" && method !== "checkInvariant") this.#record(call, reply);
    return reply;
  }

  /** Kills the process, also during a call. */
  end(): void {
    this.#isEnded = true;
    this.#child?.end();
  }

  async #send(call: SpecCall): Promise<SpecReply> {
    if (this.#isEnded) return internal(causes.interrupted);
    this.#child ??= new ResidentChild("explorer-worker", this.#settings.megabytes);
    const ending = await this.#child.ask(call, call.seconds + tuning.supervisor.graceSeconds);
    if (ending.kind === "done") return ending.result;
    this.#child = null;
    return internal(ending.kind === "cut" ? causes[ending.reason] : `Internal error of Talus: ${ending.message}`);
  }

  #record(call: SpecCall, reply: SpecReply): void {
    if (call.method === "rollback" && call.parameters.snapshotId === 0) {
      this.#journal?.splice(1);
      this.#journalCharacters = 0;
      return;
    }
    const entry = { call, reply: JSON.stringify(reply) };
    this.#journalCharacters += JSON.stringify(call.parameters.equalities).length + entry.reply.length;
    if (this.#journalCharacters > tuning.supervisor.explorer.maxJournalCharacters) this.#journal = null;
    this.#journal?.push(entry);
  }

  /** Repeats the journal. A time limit may change a reply, and the session is lost then. */
  async #restore(): Promise<boolean> {
    for (const { call, reply } of this.#journal ?? []) {
      if (JSON.stringify(await this.#send(call)) === reply) continue;
      this.#child?.end();
      [this.#child, this.#journal] = [null, null];
      break;
    }
    return this.#journal !== null;
  }
}
