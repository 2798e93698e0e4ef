import { call, reference } from "../../core/ir/build.ts";
import { hasEffect } from "../../core/ir/effects.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { sampleOf } from "../../engines/shared/cross-check/index.ts";
import { isWithin } from "../../engines/shared/cross-check/probe-walk.ts";
import { Probe } from "../../engines/shared/cross-check/probe.ts";
import { abandonAfter, tuning, workwatch } from "../../runtime/index.ts";
import { unlessUnsupported } from "./unless-unsupported.ts";
import type { ProofModule } from "./proof-module.ts";
import type { Row } from "./sources/templates/scopes.ts";
import { type Lemma, LemmaPool } from "./lemma-pool.ts";
import { canonicalKey } from "./logic/canonical-key.ts";
import { not } from "./logic/connectives.ts";
import { Translator } from "./logic/from-ir.ts";
import { constant, type Node } from "./logic/node.ts";
import { Explorer } from "./sample/explorer.ts";
import { Instance } from "./sample/instance.ts";
import { largerProblems } from "./sample/larger-problem.ts";
import { sampleAround } from "./sample/local-search.ts";
import { type Reach, Sample, type State, stateOf } from "./sample/sample.ts";
import { Survey } from "./sample/survey.ts";
import { costs } from "./sources/cost.ts";
import { type RecordRelation, recordRelations } from "./sources/preconditions/predicate-instances.ts";
import { quorumRules, violationOf } from "./sources/quorum-lemmas.ts";
import { type WrittenCandidate, writtenCandidates } from "./sources/written-candidates.ts";
import { guarded } from "./text/guards.ts";
import { isWritable, Writer } from "./text/to-ir.ts";

export interface SourceSettings {
  /** The work for the first portion of the sample. */
  readonly samplingSeconds: number;
  /** Further reachable states. */
  readonly seeds?: readonly Row[];
  /** Whether a lemma may quantify over Nat. */
  readonly allowsInfinite: boolean;
  readonly canPrint: (e: Expr) => boolean;
}

/** What the sources of lemmas share in one run: one growing sample, what it says about the spec, and one pool. */
export class LemmaSources {
  readonly module: ProofModule;
  readonly problem: Problem;
  readonly sample: Sample;
  readonly pool: LemmaPool;
  readonly survey: Survey;
  readonly writer: Writer;
  readonly next: Node;
  readonly relations: readonly RecordRelation[];
  /** The work seconds that have gone into the sample. */
  samplingWork = 0;
  readonly #translator: Translator;
  readonly #canPrint: SourceSettings["canPrint"];
  #explorers: readonly Explorer[];
  /** The predicates that a proof requires, and the first sampled state that violates one. */
  #required: readonly Lemma[] = [];
  #violation: { readonly lemma: Lemma; readonly state: State } | null = null;

  constructor(module: ProofModule, { samplingSeconds, seeds = [], allowsInfinite, canPrint }: SourceSettings) {
    const { problem } = module;
    const { maxInteger } = tuning.inference;
    const configured = new Instance(problem, maxInteger);
    this.module = module;
    this.problem = problem;
    this.#canPrint = canPrint;
    this.sample = new Sample(configured);
    this.pool = new LemmaPool(this.sample);
    this.writer = new Writer(problem);
    const known = [...walksOf(configured), ...seeds.map((values) => stateOf(values, configured, null))];
    this.#explorers = [
      new Explorer(this.sample, configured, known),
      ...largerProblems(problem).map((one, i) => new Explorer(this.sample, new Instance(one, maxInteger + 1, i + 1))),
    ];
    this.grow(samplingSeconds);
    this.#translator = new Translator(problem.program, configured);
    const formulas = [problem.next, problem.init, ...problem.checks.map(({ expr }) => expr)].map(
      (e) => e && this.formulaOf(e),
    );
    this.next = formulas[0] ?? constant(true);
    this.relations = recordRelations(formulas.filter((f) => f != null));
    for (const definition of problem.program.definitions)
      if (
        definition.level === 0 &&
        definition.parameters.length === 0 &&
        problem.program.namespace.definitions.has(definition.id)
      )
        abandonAfter(tuning.inference.translation / 50, () => this.#translator.constant(reference(definition)));
    const sets = [...this.#translator.namedSets.values()];
    this.survey = new Survey(
      problem,
      this.configuredStates([...known, ...this.sample.spread]),
      formulas.filter((f) => f != null),
      sets,
    );
    this.survey.allowsInfinite = allowsInfinite;
  }

  /** Returns the values of all sampled states of the configured instance, or of these. */
  configuredStates(states: readonly State[] = this.sample.states): readonly Row[] {
    return states.flatMap(({ values, constants }) => (constants === this.sample.configured ? [values] : []));
  }

  /** Translates a predicate or an action; null if that fails, or takes too long. */
  formulaOf(e: Expr): Node | null {
    return abandonAfter(tuning.inference.translation, () => this.#translator.formula(e)) ?? null;
  }

  /** Returns a predicate as a lemma. One that cannot be translated excludes no state that we know of. */
  stated(expr: Expr, source: Lemma["source"], reach: Reach = "all", cost = 0): Lemma {
    const bad = not(this.formulaOf(expr) ?? constant(true));
    return { bad, expr, key: canonicalKey(bad), cost, reach, source };
  }

  /** Returns the lemma that excludes these states; null if it cannot be written. */
  derived(excluded: Node, about: Omit<Lemma, "bad" | "expr" | "key">): Lemma | null {
    const bad = guarded(excluded, this.survey);
    if (!isWritable(bad)) return null;
    const expr = call("~", this.writer.write(bad));
    return this.#canPrint(expr) ? { ...about, bad, expr, key: canonicalKey(bad) } : null;
  }

  /** Fills the pool from the sources that need no counterexample. `goals` are the predicates to be proved. `ranked`
   *  may change the price of a candidate. */
  propose(goals: readonly Expr[], ranked = (candidate: WrittenCandidate): WrittenCandidate => candidate): void {
    const states = this.configuredStates(this.sample.spread);
    const written = abandonAfter(tuning.inference.quorums, () =>
      unlessUnsupported(() => writtenCandidates(this.module, goals, states, this.survey.namedSets())),
    );
    for (const { expr, cost, source } of written?.map(ranked) ?? [])
      if (!hasEffect(this.problem.program, expr) && this.#canPrint(expr))
        this.pool.propose(this.stated(expr, source, "configured", cost));
    const rules = abandonAfter(tuning.inference.quorums, () => quorumRules(this.next, this.sample, this.survey));
    for (const rule of rules ?? []) {
      const lemma = this.derived(violationOf(rule), { cost: costs.quorum, reach: "all", source: "quorum", rule });
      if (lemma !== null) this.pool.propose(lemma);
    }
  }

  /** Sets the predicates that all sampled states are expected to satisfy. */
  require(lemmas: readonly Lemma[]): void {
    this.#required = lemmas;
    this.#violation = null;
    this.#testRequired(this.sample.states);
  }

  /** The first sampled state of the configured instance that violates a required predicate. */
  get violation(): { readonly lemma: Lemma; readonly state: State } | null {
    return this.#violation;
  }

  /** Samples for about so many work seconds. Returns false if the sample cannot grow. */
  grow(seconds: number): boolean {
    const { maxStates, portionStates } = tuning.inference.sample;
    const active =
      this.sample.states.length < maxStates ? this.#explorers.filter(({ isExhausted }) => !isExhausted) : [];
    const worked = workwatch();
    for (const explorer of active) explorer.grow(seconds / active.length, portionStates / active.length);
    this.admit();
    this.samplingWork += worked();
    return active.length > 0;
  }

  /** Samples around the rare states that have refuted a candidate, and tests all lemmas on the new states. */
  admit(): void {
    const { rareStates, walksAroundRare } = tuning.inference.sample;
    for (const state of this.sample.takeRare().slice(-rareStates)) sampleAround(this.sample, state, walksAroundRare);
    const added = this.sample.takeAdded();
    this.#testRequired(added);
    this.pool.refuteBy(added.filter(({ constants }) => this.#explorers.some(({ instance }) => instance === constants)));
  }

  /** Adds reachable states that another search has found. */
  admitRows(rows: readonly Row[]): void {
    for (const values of rows) this.sample.add(stateOf(values, this.sample.configured, null));
    this.admit();
  }

  /** Runs a search that may add unreachable states to the sample, and then forgets all the states that it has added. */
  async tentatively<T>(search: () => Promise<T>): Promise<T> {
    const [reachable, violation] = [new Set(this.sample.states), this.#violation];
    try {
      return await search();
    } finally {
      this.sample.keep((state) => reachable.has(state));
      this.#violation = violation;
    }
  }

  get hasLargerInstance(): boolean {
    return this.#explorers.length > 1;
  }

  /** Goes on with the configured instance alone: a protocol may be right for its size only. */
  dropLargerInstance(): void {
    this.#explorers = this.#explorers.slice(0, 1);
    this.sample.keep(({ constants }) => constants === this.sample.configured);
    this.pool.forgive();
  }

  #testRequired(states: readonly State[]): void {
    const { sample } = this;
    for (const lemma of this.#required) {
      const reach = this.hasLargerInstance ? lemma.reach : "configured";
      if (sample.indexIn(states, lemma.bad, reach) < 0) continue;
      const state = states[sample.indexIn(states, lemma.bad, "configured")];
      if (state === undefined) this.dropLargerInstance();
      // the translation of a type may be stricter than the type
      else if (sample.configured.refutes(state.values, lemma.expr)) this.#violation ??= { lemma, state };
    }
  }
}

/** Returns the states of the cross-check's walks in which an inductive invariant must hold. */
function walksOf(instance: Instance): readonly State[] {
  const { problem } = instance;
  const stepsOnly = { ...problem, checks: problem.checks.filter(({ about }) => about === "step") };
  const probe = new Probe(problem);
  return sampleOf(problem).walks.flatMap(({ states, end }) => {
    const last = states.at(-1);
    const keepsLast =
      end !== "outside" || (last !== undefined && isWithin(stepsOnly, probe, states.slice(0, -1), last));
    let parent: State | null = null;
    return (keepsLast ? states : states.slice(0, -1)).map(({ values }) => (parent = stateOf(values, instance, parent)));
  });
}
