import { invariant } from "../../../base/invariant.ts";
import type { InstancesReply, InstancesRequest } from "../../threads/thread-protocol.ts";
import type { Z3Module } from "../z3-api.ts";
import { groundScript } from "./ground-script.ts";
import { InstanceSearch } from "./instance-search.ts";
import { OutsideFragment } from "./kernel/formula-table.ts";
import { Grounding } from "./kernel/grounding.ts";
import { readQuery } from "./kernel/read-query.ts";

/** Reading so many characters takes one step. */
const charactersPerStep = 4;

/** Answers the requests of a thread for one query after the other. A slice ends between two rounds, and the next request
 *  resumes the search there. Invariant: a refutation is reported only if the kernel has one. */
export class Instantiation {
  readonly #z3: Z3Module;
  #current: { readonly grounding: Grounding; readonly search: InstanceSearch } | null = null;

  constructor(z3: Z3Module) {
    this.#z3 = z3;
  }

  answer(request: InstancesRequest): InstancesReply {
    const { query } = request;
    const before = query === null ? this.#steps : -Math.ceil(query.text.length / charactersPerStep);
    let state: InstancesReply["state"];
    try {
      if (query !== null) this.#start(query);
      state = this.#slice(request);
    } catch (error) {
      if (!(error instanceof OutsideFragment)) throw error;
      state = { kind: "unknown" };
    }
    const steps = this.#steps - before;
    if (state.kind !== "paused") this.#end();
    return { kind: "instances", state, steps };
  }

  get #steps(): number {
    return this.#current?.search.steps ?? 0;
  }

  #start({ text, assumed, seed }: NonNullable<InstancesRequest["query"]>): void {
    this.#end();
    const grounding = new Grounding(this.#z3, readQuery(text, assumed), seed);
    try {
      this.#current = { grounding, search: new InstanceSearch(grounding) };
    } finally {
      if (this.#current === null) grounding.dispose();
    }
  }

  #slice({ sliceSteps, maxSteps, wantsScript }: InstancesRequest): InstancesReply["state"] {
    invariant(this.#current !== null, "only a paused search is resumed");
    const { grounding, search } = this.#current;
    const end = search.steps + Math.min(sliceSteps, maxSteps);
    let progress = search.round(maxSteps);
    while (progress === "extended" && search.steps < end) progress = search.round(maxSteps);
    const { core } = grounding;
    if (core !== null) return { kind: "refuted", core, script: wantsScript ? groundScript(grounding) : [] };
    if (progress === "saturated") return { kind: progress, marked: search.marked() };
    return { kind: progress === "extended" ? "paused" : "unknown" };
  }

  #end(): void {
    this.#current?.grounding.dispose();
    this.#current = null;
  }
}
