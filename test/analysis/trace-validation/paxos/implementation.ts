// A small implementation of specs/multi-paxos, as the system under test for trace validation and generated tests. Its
// proposers and acceptors share memory and log their steps. Values and the names of acceptors are strings.

interface Ballot {
  readonly attempt: number;
  readonly proposer: number;
}

interface Vote {
  readonly ballot: Ballot;
  readonly value: string;
}

/** Bugs that a test can switch on. */
export interface Bugs {
  /** A proposer adopts the first value that its quorum reports, instead of the latest. */
  readonly takesFirst?: boolean;
  /** An acceptor forgets that a vote is also a promise. */
  readonly forgetsPromise?: boolean;
}

const isLater = (a: Ballot, b: Ballot): boolean =>
  a.attempt === b.attempt ? a.proposer > b.proposer : a.attempt > b.attempt;

/** The state of one acceptor in one round. */
class Slot {
  promise: Ballot | null = null;
  vote: Vote | null = null;

  refuses(ballot: Ballot): boolean {
    return this.promise !== null && isLater(this.promise, ballot);
  }
}

export class Cluster {
  /** One JSON line for each step. */
  readonly log: string[] = [];
  /** For each acceptor, its state in each round. */
  readonly #slots: ReadonlyMap<string, readonly Slot[]>;
  /** The current attempt, by "proposer round". */
  readonly #attempts: Map<string, number> = new Map();
  /** The learned values of each round. */
  readonly #chosen: Map<string, Set<string>> = new Map();
  readonly #bugs: Bugs;
  readonly #random: (below: number) => number;

  constructor(acceptors: readonly string[], rounds: number, bugs: Bugs, random: (below: number) => number) {
    this.#slots = new Map(acceptors.map((a) => [a, Array.from({ length: rounds }, () => new Slot())]));
    this.#bugs = bugs;
    this.#random = random;
  }

  /** Runs one step of a proposer in a round: it contacts a random acceptor or, one time in four, learns a chosen
   *  value. */
  turn(proposer: number, round: number, preferred: string): void {
    const names = [...this.#slots.keys()];
    const acceptor = names[this.#random(names.length)];
    const slot = this.#slot(acceptor, round);
    const ballot = { attempt: this.#attempts.get(`${proposer} ${round}`) ?? 1, proposer };
    const promisers = names.filter((a) => this.#isSame(this.#slot(a, round).promise, ballot));
    if (this.#random(4) === 0) return this.#learn(round);
    if (slot.refuses(ballot)) return this.#tryLater(ballot, round);
    if (promisers.length * 2 <= names.length) {
      // Phase 1: the ballot has no quorum yet.
      if (this.#isSame(slot.promise, ballot)) return;
      slot.promise = ballot;
      const step = { action: "Promise", arguments: [acceptor, proposer, round] };
      return this.#write(step, "promised", acceptor, round, ballot);
    }
    // Phase 2: ask the acceptor to vote.
    const value = this.#valueFor(ballot, round, promisers) ?? preferred;
    if (this.#isSame(slot.vote?.ballot ?? null, ballot)) return;
    slot.vote = { ballot, value };
    if (this.#bugs.forgetsPromise !== true) slot.promise = ballot;
    this.#write({ action: "Accept", process: acceptor }, "accepted", null, round, { key: ballot, value });
  }

  /** Returns an acceptor's promise and vote in a round. */
  holds(acceptor: string, round: number): { readonly promise: Ballot | null; readonly vote: Vote | null } {
    const { promise, vote } = this.#slot(acceptor, round);
    return { promise, vote };
  }

  #slot(acceptor: string, round: number): Slot {
    return this.#slots.get(acceptor)?.[round - 1] ?? new Slot();
  }

  #isSame(a: Ballot | null, b: Ballot): boolean {
    return a?.attempt === b.attempt && a.proposer === b.proposer;
  }

  /** Returns the value that the proposer must propose: the one it has already proposed in this ballot, or else the
   *  latest vote of its quorum. Null if it is free to choose. */
  #valueFor(ballot: Ballot, round: number, quorum: readonly string[]): string | null {
    const all = [...this.#slots.keys()].flatMap((a) => this.#slot(a, round).vote ?? []);
    const own = all.find((vote) => this.#isSame(vote.ballot, ballot));
    if (own !== undefined) return own.value;
    const votes = quorum.flatMap((a) => this.#slot(a, round).vote ?? []);
    const latest = votes.reduce<Vote | null>((a, b) => (a === null || isLater(b.ballot, a.ballot) ? b : a), null);
    return (this.#bugs.takesFirst === true ? votes.at(0) : latest)?.value ?? null;
  }

  #tryLater({ attempt, proposer }: Ballot, round: number): void {
    this.#attempts.set(`${proposer} ${round}`, attempt + 1);
    this.log.push(JSON.stringify({ action: "IncrementAttempt", arguments: { p: proposer, r: round } }));
  }

  #learn(round: number): void {
    const votes = [...this.#slots.keys()].flatMap((a) => this.#slot(a, round).vote ?? []);
    const known = this.#chosen.get(String(round)) ?? new Set();
    for (const { ballot, value } of votes) {
      const count = votes.filter((v) => this.#isSame(v.ballot, ballot) && v.value === value).length;
      if (count * 2 <= this.#slots.size || known.has(value)) continue;
      this.#chosen.set(String(round), known.add(value));
      this.log.push(JSON.stringify({ action: "Learn", learned: { [round]: [...known] } }));
      return;
    }
  }

  /** Logs a step with the new value of `variable` in one round. A null `acceptor` means the process of the step. */
  #write(step: object, variable: string, acceptor: string | null, round: number, value: unknown): void {
    const ofRound = { [round]: value };
    this.log.push(JSON.stringify({ ...step, [variable]: acceptor === null ? ofRound : { [acceptor]: ofRound } }));
  }
}
