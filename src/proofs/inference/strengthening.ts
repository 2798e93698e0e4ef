// The loop that strengthens an invariant until it is inductive. An obligation says that one action preserves one lemma,
// or that no error occurs. Its support is the set of lemmas that its proof assumes. Starting from the required
// obligations, the loop proves only the lemmas that some support needs, the cheapest first, and asks the sources for a
// lemma against each counterexample. A lemma that is refuted or cannot be proved is dropped, and the obligations that
// rested on it are open again.
import { remember } from "../../base/remember.ts";
import { type Budget, checkpoint } from "../../runtime/index.ts";
import type { Row } from "./sources/templates/scopes.ts";
import { deriveLemma, type Failure } from "./sources/preconditions/derive-lemma.ts";
import { byCost, type Lemma } from "./lemma-pool.ts";
import { contains, type Node } from "./logic/node.ts";
import type { Obligation, StepQueries } from "./step-queries.ts";
import type { LemmaSources } from "./lemma-sources.ts";

/** The result of one turn. "stuck": a required obligation has a counterexample that no lemma excludes, or a query about
 *  it was not decided. `after` is the second state of that counterexample. */
export type Turn =
  | { readonly kind: "inductive" | "progress" }
  | { readonly kind: "stuck"; readonly goal: Lemma | null; readonly after: Row | undefined };

/** The response to a lemma's counterexample to induction. "strengthen" adds lemmas that exclude it. "weaken" adds its
 *  successor state to the sample, so that a weaker lemma is derived: any inductive one holds in that state. */
export type Repair = "strengthen" | "weaken";

const progress = { kind: "progress" } as const;
/** So many known lemmas are offered at once against a counterexample. */
const offeredAtOnce = 2;

export class Strengthening {
  readonly #sources: LemmaSources;
  readonly #queries: StepQueries;
  readonly #budget: Budget;
  readonly #repair: Repair;
  /** The conjuncts that the invariant has in any case, and the obligations that must be proved. */
  readonly #given: readonly Lemma[];
  readonly #required: readonly Obligation[];
  readonly #supports = new Map<Obligation, readonly Lemma[]>();
  /** The number of needed lemmas when each was last found to be needed. */
  readonly #reviewedAt = new Map<Lemma, number>();
  readonly #obligationsOf = remember((lemma: Lemma) => this.#queries.preservationOf(lemma));
  readonly #isAdmitted = remember((lemma: Lemma) => this.#queries.admits(lemma));

  constructor(
    sources: LemmaSources,
    queries: StepQueries,
    given: readonly Lemma[],
    required: readonly Obligation[],
    budget: Budget,
    repair: Repair = "strengthen",
  ) {
    this.#repair = repair;
    this.#sources = sources;
    this.#queries = queries;
    this.#given = given;
    this.#required = required;
    this.#budget = budget;
  }

  /** Works on one open obligation: a required one, or else one of the cheapest lemma. */
  async turn(): Promise<Turn> {
    await checkpoint(this.#budget.signal);
    const { lemmas, open } = this.#needs(this.#required);
    const costOf = ({ goal }: Obligation): number => goal?.cost ?? 0;
    const [cheapest] = open.toSorted((a, b) => costOf(a) - costOf(b));
    return cheapest === undefined ? { kind: "inductive" } : this.#prove(cheapest, lemmas);
  }

  /** Returns the lemmas that the proof of a required obligation assumes; undefined while it is open. */
  supportOf(obligation: Obligation): readonly Lemma[] | undefined {
    const support = this.#supports.get(obligation);
    return support?.every((lemma) => this.#sources.pool.has(lemma)) === true ? support : undefined;
  }

  /** Returns the lemmas that the proof has so far, apart from the given ones. */
  lemmas(): readonly Lemma[] {
    return byCost(this.#needs(this.#required).lemmas);
  }

  /** Returns the given and needed lemmas whose proofs are complete. */
  inductivePart(): readonly Lemma[] {
    const obligationsOf = (lemma: Lemma): readonly Obligation[] =>
      lemma.source === "required" ? this.#required.filter(({ goal }) => goal === lemma) : this.#obligationsOf(lemma);
    let kept = [...this.#given, ...this.lemmas()];
    for (let length = Infinity; kept.length < length;) {
      ({ length } = kept);
      const isProved = (one: Obligation): boolean =>
        this.supportOf(one)?.every((lemma) => kept.includes(lemma)) === true;
      kept = kept.filter((lemma) => obligationsOf(lemma).every(isProved));
    }
    return kept;
  }

  /** Drops each lemma, the costliest first, without which the others still hold. Precondition: the proof is complete. */
  async minimize(budget: Budget): Promise<void> {
    for (const lemma of this.lemmas().toReversed()) {
      await this.#replace(lemma, budget);
      await checkpoint(budget.signal);
    }
  }

  /** Proves the obligations that rest on a lemma from the other needed ones. Returns whether all of them hold. */
  async #replace(lemma: Lemma, budget: Budget): Promise<boolean> {
    const rest = this.lemmas().filter((other) => other !== lemma);
    const users = [...this.#required, ...rest.flatMap(this.#obligationsOf)].filter((one) =>
      this.supportOf(one)?.includes(lemma),
    );
    for (const obligation of users) {
      if (budget.spent() !== null) return false;
      const outcome = await this.#queries.attempt(obligation, [...this.#given, ...rest]);
      if (outcome.kind !== "holds") return false;
      this.#supports.set(obligation, outcome.support);
    }
    return true;
  }

  /** Whether later lemmas have made this one needless. That is asked before it attracts lemmas of its own. */
  async #doesWithout(lemma: Lemma): Promise<boolean> {
    const { length } = this.lemmas();
    if (length <= (this.#reviewedAt.get(lemma) ?? 0)) return false;
    this.#reviewedAt.set(lemma, length);
    return this.#replace(lemma, this.#budget);
  }

  /** Follows the supports from these obligations. */
  #needs(from: readonly Obligation[]): { readonly lemmas: ReadonlySet<Lemma>; readonly open: readonly Obligation[] } {
    const lemmas = new Set<Lemma>();
    const open: Obligation[] = [];
    const obligations = [...from];
    for (const obligation of obligations) {
      const support = this.supportOf(obligation);
      if (support === undefined) open.push(obligation);
      for (const lemma of support ?? []) {
        if (lemma.source === "required" || lemmas.has(lemma)) continue;
        lemmas.add(lemma);
        obligations.push(...this.#obligationsOf(lemma));
      }
    }
    return { lemmas, open };
  }

  /** Assumes first the lemmas that are needed anyway, then known ones, then new ones. */
  async #prove(obligation: Obligation, needed: ReadonlySet<Lemma>): Promise<Turn> {
    const { pool, sample } = this.#sources;
    const { goal, action } = obligation;
    const isWanted = (): boolean => (goal === null || pool.has(goal)) && this.#sources.violation === null;
    let offered = [...this.#given, ...needed];
    while (isWanted() && this.#budget.spent() === null) {
      offered = offered.filter((lemma) => pool.has(lemma));
      const outcome = await this.#queries.attempt(obligation, offered);
      if (outcome.kind === "holds") {
        this.#supports.set(obligation, await this.#pruned(obligation, outcome.support, offered, needed));
        break;
      }
      const isOptional = goal !== null && goal.source !== "required";
      if (isOptional && (await this.#doesWithout(goal))) break;
      if (isOptional && this.#repair === "weaken") {
        if (outcome.kind === "fails" && outcome.after !== undefined) this.#sources.admitRows([outcome.after]);
        if (pool.has(goal)) pool.reject(goal);
        break;
      }
      const at =
        outcome.kind === "fails" ? { values: outcome.before, next: outcome.after, constants: sample.configured } : null;
      const added = at === null ? [] : await this.#lemmasAgainst({ goal, action, at }, offered);
      offered.push(...added);
      this.#sources.admit();
      await checkpoint(this.#budget.signal);
      if (added.length > 0 || !isWanted() || this.#budget.spent() !== null) continue;
      if (!isOptional) return { kind: "stuck", goal, after: at?.next };
      pool.reject(goal);
    }
    return progress;
  }

  async #lemmasAgainst(failure: Failure, offered: readonly Lemma[]): Promise<readonly Lemma[]> {
    const sources = this.#sources;
    const { goal } = failure;
    const found: Lemma[] = [];
    const accept = async (lemma: Lemma): Promise<void> => {
      if (await this.#isAdmitted(lemma)) found.push(lemma);
      else sources.pool.reject(lemma);
    };
    const acceptKnown = async (areTemplates: boolean): Promise<void> => {
      for (const lemma of sources.pool.against(failure.at, ({ source }) => (source === "template") === areTemplates)) {
        if (!offered.includes(lemma)) await accept(lemma);
        if (found.length === offeredAtOnce) break;
      }
    };
    await acceptKnown(false);
    if (found.length > 0) return found;
    // a required goal gets lemmas for its own size if there are no others
    const mayNarrow = (goal === null || goal.source === "required") && sources.hasLargerInstance;
    for (const reach of new Set([goal?.reach ?? "all", ...(mayNarrow ? (["configured"] as const) : [])])) {
      for (let tries = 0; found.length === 0 && tries < maxRejected; tries++) {
        const lemma = await deriveLemma(sources, failure, reach, this.#budget);
        if (lemma === null) break;
        await accept(lemma);
      }
    }
    const derived = found.splice(0);
    // the preconditions of `low + high` grow with every step, whereas a bound on each may be inductive
    if (derived.every(({ bad }) => contains(bad, isArithmetic))) await acceptKnown(true);
    return found.length > 0 ? found : derived;
  }

  /** Removes from a support the lemmas that it can do without and that nothing needs yet: each would have to be proved. */
  async #pruned(
    obligation: Obligation,
    core: readonly Lemma[],
    offered: readonly Lemma[],
    needed: ReadonlySet<Lemma>,
  ): Promise<readonly Lemma[]> {
    let [support, rest] = [core, offered];
    for (const lemma of byCost(offered).toReversed()) {
      if (lemma.source === "required" || needed.has(lemma) || !support.includes(lemma)) continue;
      const others = rest.filter((other) => other !== lemma);
      const outcome = await this.#queries.attempt(obligation, others);
      if (outcome.kind === "holds") [support, rest] = [outcome.support, others];
    }
    return support;
  }
}

const isArithmetic = ({ head }: Node): boolean =>
  head.op === "opaque" && head.opaque.expr.kind === "builtin" && ["+", "-", "*"].includes(head.opaque.expr.operator);

/** The lemmas against one counterexample that may fail initially, or be too costly to encode. */
const maxRejected = 3;
