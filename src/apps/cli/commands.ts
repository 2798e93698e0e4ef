import type { Answer, Checked, CommandName } from "../../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { CheckOptions } from "../../api/check.ts";
import type { InductOptions } from "../../api/induct.ts";
import type { ProfileOptions, RunOptions } from "../../portfolio/run/options.ts";
import type { Settings } from "./settings.ts";
import type { Signals } from "./signals.ts";
import type { Terminal } from "./terminal.ts";

/** A command of `talus`: a row of its help, and what it does. Its code is loaded when it is called. */
export type Command = Row & (Question | Task);

interface Row {
  readonly summary: string;
  /** What it does, for its own help. */
  readonly about: readonly string[];
  readonly examples: readonly string[];
}

/** Most commands ask something of one model; `common` has limits and listeners. */
interface Question {
  readonly ask: (model: Model, settings: Settings, common: Common) => Promise<Answer>;
  /** Where the model is read from, if not from the files that the settings name. */
  readonly read?: (settings: Settings) => Promise<Model>;
}

/** Others have threads and output of their own, and come back with the exit code. */
interface Task {
  readonly run: (settings: Settings, terminal: Terminal, signals: Signals) => Promise<number>;
}

/** What every command is told: limits, listeners, and who takes an answer before the last. */
export interface Common extends RunOptions, Pick<ProfileOptions, "onProfile"> {
  readonly memoryMegabytes?: number;
  readonly onDraft: (answer: Answer) => void;
}

const askSimulate: Question["ask"] = async (model, { walks, walkLength, seed, profile, uniform, workers }, common) => {
  const options = { ...common, walks, length: walkLength, seed, profile, uniform, workers: workers ?? undefined };
  return (await import("../../portfolio/commands/simulate.ts")).simulate(model, {
    ...options,
    onFound: common.onDraft,
  });
};

/** The commands that exist, in the order of the help. */
export const commands: Readonly<Record<CommandName, Command>> = {
  check: {
    summary: "find an error, or the strongest reason why there is none",
    about: [
      "Unrolls Next step by step and asks a solver whether a bad state can be reached: a violated invariant or",
      "property, a deadlock, a failing Assert, an expression that cannot be evaluated. The explicit evaluator replays",
      "the solver's counterexamples. The engines of `talus explore`, `talus simulate` and `talus prove` run beside this",
      "bounded search, and the strongest answer counts. Without --timeout, they get as much work again as the bounded search",
      "took, worth 5 to 60 idle seconds, or a minute while the walks find new states. A trace is a shortest one unless the",
      "answer says otherwise. With --length, only an error within that bound is the verdict, and a longer one is a warning.",
    ],
    examples: [
      "talus check Spec.tla",
      "talus check Spec.tla --engine bounded --length 30",
      "talus check Spec.tla --config Spec_buggy.cfg --length 20 --out traces",
      "talus check Spec.tla --inv TypeOK,Agreement --no-deadlock",
    ],
    ask: async (model, settings, common) => {
      const { check } = await import("../../api/check.ts");
      const { profile, cluster, sweep } = settings;
      const options: CheckOptions = { ...common, ...searchOf(settings), profile };
      if (cluster !== null && sweep.length > 0)
        return (await import("../cluster/queue/sweep-on-cluster.ts")).sweepOnCluster(model, sweep, options, cluster);
      if (cluster !== null)
        return (await import("../cluster/queue/check-on-cluster.ts")).checkOnCluster(model, options, cluster);
      if (sweep.length > 0) return (await import("../../api/sweep.ts")).sweep(model, sweep, options, check);
      return check(model, options);
    },
  },
  prove: {
    summary: "prove invariants and liveness for any number of steps, or find a counterexample",
    about: [
      "Turns the spec into a finite transition system and looks for an inductive invariant with IC3. A proof comes with",
      "the invariant as a TLA+ module (--out writes it), and counts only after that module was parsed again and validated.",
    ],
    examples: ["talus prove Spec.tla", "talus prove Spec.tla --inv Agreement --out proof"],
    ask: async (model, { seed, encoding, profile, workers, strategies }, common) => {
      const { prove } = await import("../../portfolio/commands/prove.ts");
      return prove(model, {
        ...common,
        strategies: strategies ?? undefined,
        seed,
        encoding,
        profile,
        workers: workers ?? undefined,
      });
    },
  },
  induct: {
    summary: "check an inductive invariant: Init => Inv, Inv /\\ Next => Inv', Inv => Safety",
    about: [
      "Checks each conjunct of the invariant against each action. Where one is not preserved, a counterexample to",
      "induction is shown: a state that the invariant allows, the step, and the conjunct that breaks. The invariant",
      "says what states there are: x \\in S, x \\subseteq S or x = e for each variable; S may be Nat or Int.",
    ],
    examples: [
      "talus induct Spec.tla --inv Inductive --safety Agreement",
      "talus induct Spec.tla --inv TypeOK,Ordered --length 2",
      "talus induct Spec.tla --inv Inductive --max-error 5 --view pc",
      "talus induct Spec.tla --inv Inductive --sweep N=3..6",
    ],
    ask: async (model, settings, common) => {
      const { induct } = await import("../../api/induct.ts");
      const { invariants, safety, assumed: length, maxErrors, view, solver, encoding, profile, workers } = settings;
      const named = { ...(safety === null ? {} : { safety }), ...(view === null ? {} : { view }) };
      const options: InductOptions = {
        ...common,
        ...named,
        candidate: invariants ?? [],
        length,
        maxErrors,
        solver,
        encoding,
        profile,
        workers: workers ?? undefined,
      };
      const { cluster, sweep } = settings;
      const ask = async (one: Model, own: InductOptions): Promise<Checked> =>
        cluster === null
          ? induct(one, own)
          : (await import("../cluster/queue/induct-on-cluster.ts")).inductOnCluster(one, own, cluster);
      if (sweep.length === 0) return ask(model, options);
      return (await import("../../api/sweep.ts")).sweep(model, sweep, options, ask);
    },
  },
  explore: {
    summary: "check every reachable state, one by one, as TLC does",
    about: [
      "Breadth-first search over concrete states: invariants, properties []P and [][A]_v, deadlock, Assert, evaluation",
      "errors; CONSTRAINT, ACTION_CONSTRAINT, VIEW, SYMMETRY, POSTCONDITION and _POSSIBLE mean what they mean to TLC. The",
      "first violation found is a shortest one. Ends with the numbers of states, the depth and the out-degree.",
    ],
    examples: [
      "talus explore Spec.tla",
      "talus explore Spec.tla --workers 4 --checkpoint states",
      "talus explore Spec.tla --depth 10 --timeout 60 --json",
    ],
    ask: async (model, settings, common) => {
      const { depth, workers, seed, profile, graph, walkLength, coverage } = settings;
      if (settings.simulate) return askSimulate(model, { ...settings, walkLength: depth ?? walkLength }, common);
      const { explore } = await import("../../portfolio/commands/explore.ts");
      // which action finds a state first is chance where several threads search
      return explore(model, {
        ...common,
        ...settings.longSearch,
        ...(depth === null ? {} : { depth }),
        workers: workers ?? (coverage ? 1 : undefined),
        seed,
        profile,
        graph,
      });
    },
  },
  simulate: {
    summary: "look for deep errors by guided random walks",
    about: [
      "Takes short random walks that restart from rare states, up to --length steps from an initial state, and minimizes",
      "the trace of an error. The same seed and --workers take the same walks. Walks are not a proof: without a violation",
      "the verdict is 'unknown', with the depth reached, the actions never taken, and whether coverage was still growing.",
    ],
    examples: ["talus simulate Spec.tla", "talus simulate Spec.tla --walks 100000 --length 200 --seed 7"],
    ask: askSimulate,
  },
  dfs: {
    summary: "search depth-first: finds errors far from the initial states",
    about: [
      "Follows one behaviour for up to --length steps before it looks at another. An error many steps away is often found",
      "after a few states; its trace is seldom a shortest one. Without an error, all behaviours of that length were checked.",
    ],
    examples: ["talus dfs Spec.tla", "talus dfs Spec.tla --length 500 --inv Safe"],
    ask: async (model, { walkLength: length }, common) =>
      (await import("../../api/dfs.ts")).dfs(model, { ...common, length }),
  },
  compare: {
    summary: "run the symbolic and the explicit checker on the same model and compare their answers",
    about: [
      "Runs check and explore to the same depth and compares them with each other and with a small enumeration: the",
      "verdict, what is violated, the length of the counterexample, each one's trace replayed by the other, the states at",
      "small depths, and each property of whole behaviours. With --tlc, TLC runs, too, and confirms the counterexample.",
      "A disagreement is exit code 21: the first state or property that differs is named, and the traces of both sides are",
      "written to --out (default: a folder SPEC_compare).",
    ],
    examples: ["talus compare Spec.tla --length 6", "talus compare Spec.tla --length 8 --tlc tla2tools.jar --json"],
    ask: async (model, { length, solver, encoding, seed, tlc }, common) => {
      const { compare } = await import("../../api/compare.ts");
      const jar = tlc ?? process.env.TLA2TOOLS_JAR;
      return compare(model, { ...common, length, solver, encoding, seed, ...(jar === undefined ? {} : { tlc: jar }) });
    },
  },
  mutate: {
    summary: "mutation testing: would the properties notice a bug?",
    about: [
      "Checks the spec, then changes one place of its behaviour at a time: drops a guard or a fairness condition, shifts a",
      "comparison, replaces \\A with \\E, or leaves a variable unchanged. Shows the mutants that no property kills.",
      "--out writes a report for Stryker's viewer.",
    ],
    examples: [
      "talus mutate Spec.tla",
      "talus mutate Spec.tla --mutant 7 --explain",
      "talus mutate Spec.tla --threshold 60",
    ],
    ask: async (model, { seed, workers, mutant, threshold, cluster }, common) => {
      const options = { ...common, seed, workers: workers ?? undefined, mutant, threshold };
      return cluster === null
        ? (await import("../cluster/mutant-jobs.ts")).mutate(model, options)
        : (await import("../cluster/queue/mutate-on-cluster.ts")).mutateOnCluster(model, options, cluster);
    },
  },
  test: {
    summary: "check all models of a repository against what is expected of them: [PATH...]",
    about: [
      "Checks each configuration with its module, and compares what is found with talus.json: the verdict, the property,",
      "the steps to the error. A model that passes and checks less than before fails, too: fewer states, an action that is",
      "never taken, a missing invariant, another constant. --update writes what was found, for review in a diff. Results",
      "are kept in .talus, and a model is checked again when something that it depends on has changed.",
    ],
    examples: ["talus test", "talus test specs --junit results.xml", "talus test specs/Lock.cfg --update"],
    run: async (settings, terminal, signals) => (await import("./run-tests.ts")).runTests(settings, terminal, signals),
  },
  replay: {
    summary: "check whether the spec allows a trace: TRACE.itf.json SPEC.tla",
    about: [
      "Reads a trace in ITF or in TLC's JSON. If the spec does not allow it, shows the first step that is not a step",
      "of Next, and the conjunct that fails in the nearest action. Also lists the invariants and properties that the trace",
      "violates; the exit code is 0 as long as the spec allows the trace.",
    ],
    examples: [
      "talus replay traces/Spec_Trace1.itf.json Spec.tla",
      "talus replay violation.itf.json Spec.tla --config Spec_small.cfg --json",
    ],
    ask: async (model, { trace }, common) => {
      const { replay } = await import("../../api/replay.ts");
      return replay(model, { ...common, trace: trace ?? "" });
    },
  },
  trace: {
    summary: "check whether the spec allows what an implementation has logged: SPEC.tla LOG.ndjson",
    about: [
      "Follows a log line by line. A line is a JSON object that states what is known of one step: the action, its arguments,",
      "the process that took it, and values of variables after it, or parts of them. What it leaves out may be anything. If a",
      "line cannot happen, shows why, and the lines that matter for it. Several logs are merged by the clocks of their lines.",
      "An operator FromLog(line) of the spec can translate lines of another form. A log may be gzipped; - is standard input.",
    ],
    examples: ["talus trace Raft.tla run.ndjson", "talus trace Raft.tla n1.ndjson n2.ndjson --unlogged 2 --json"],
    ask: async (model, { logs, unlogged, fields, actors }, common) => {
      const { trace } = await import("../../api/trace.ts");
      return trace(model, { ...common, logs, unlogged, fields, actors });
    },
  },
  tests: {
    summary: "make tests for an implementation: few behaviours that cover each action, pair of actions, or branch",
    about: [
      "Looks for behaviours that cover the goal together, shortest first, and says what cannot be covered, and why. --out",
      "writes each one in the Informal Trace Format, and as a log that `talus trace` accepts.",
    ],
    examples: ["talus tests Spec.tla --out tests", "talus tests Spec.tla --cover pairs --depth 12"],
    ask: async (model, { cover: goal, depth }, common) => {
      const { tests } = await import("../../api/tests.ts");
      return tests(model, { ...common, goal, ...(depth === null ? {} : { depth }) });
    },
  },
  explain: {
    summary: "explain a counterexample: what fails, with which values, and why",
    about: [
      "Looks for a counterexample as `check` does, or takes a trace of any tool, and shows what each step changes; the",
      "parts of the property that fail, with the values that make them fail (of a deadlock: what keeps each action from",
      "a step); and what it follows from: the places of each state that decide it, and the choices that force it.",
    ],
    examples: [
      "talus explain Spec.tla",
      "talus explain Spec.tla --config Spec_buggy.cfg --out record",
      "talus explain Spec.tla violation.itf.json",
    ],
    ask: async (model, settings, common) => {
      const { explain } = await import("../../api/explain.ts");
      const { trace } = settings;
      return explain(model, { ...common, ...searchOf(settings), ...(trace === null ? {} : { trace }) });
    },
  },
  export: {
    summary: "write the model as a transition system for other tools: AIGER or SMT-LIB",
    about: ["The states, steps and bad states that `talus prove` works on, with a symbol table back to TLA+ names."],
    examples: ["talus export Spec.tla --out model", "talus export Spec.tla --format smtlib --out model"],
    ask: async (model, { format }, common) => {
      const { exportModel } = await import("../../api/export.ts");
      return exportModel(model, { ...common, format: format === "smtlib" ? "smtlib" : "aiger" });
    },
  },
  parse: {
    summary: "check syntax, names and levels, and list the definitions",
    about: [
      "Reads the spec with everything it extends and instantiates and reports every error. Nothing is evaluated.",
    ],
    examples: ["talus parse Spec.tla", "talus parse Spec.tla --json"],
    ask: async (model, _, common) => (await import("../../api/parse.ts")).parse(model, common),
  },
  init: {
    summary: "write a configuration for a spec",
    about: [
      "Writes SPEC.cfg with a sample value for each CONSTANT, the behaviour (Spec, or Init and Next), and every",
      "formula that may be an invariant or a property; doubtful ones are comments with the reason. The samples satisfy the",
      "ASSUMEs where that is possible; look at them before you trust a result.",
    ],
    examples: ["talus init Spec.tla", "talus init Spec.tla --force"],
    ask: async (model, { force }, common) =>
      (await import("../../api/configure.ts")).configure(model, { ...common, force }),
  },
  translate: {
    summary: "write the translation of a PlusCal algorithm into its file",
    about: [
      "Writes what the algorithm of SPEC means in TLA+ between the lines BEGIN TRANSLATION and END TRANSLATION, with the",
      "checksums by which other tools see changes. Nothing else in the file changes. No command of Talus needs it: all of",
      "them read the algorithm itself.",
    ],
    examples: ["talus translate Spec.tla"],
    ask: async (model, { force }, common) =>
      (await import("../../api/translate.ts")).translate(model, { ...common, force }),
  },
  eval: {
    summary: "print the value of a constant expression: EXPRESSION [SPEC.tla]",
    about: [
      "With a spec, the expression can use what the spec defines, and the CONSTANTS have the values of its config.",
      "Without one, the standard modules are in scope. An expression cannot depend on the state.",
    ],
    examples: ['talus eval "1..3"', 'talus eval "Cardinality(Quorum)" Spec.tla --const "Node={n1,n2,n3}"'],
    ask: async (model, { expression }, common) =>
      (await import("../../api/evaluate.ts")).evaluate(model, expression ?? "", common),
  },
  split: {
    summary: "split a check into jobs for other machines: SPEC.tla DIR",
    about: [
      "Writes a file for each job, DIR/job-1.json and so on, and one with all texts that the spec needs. Any machine with Talus",
      "can answer a job; `talus merge DIR` makes one answer of theirs. docs/guide/cluster.md has templates for GitHub Actions,",
      "Slurm, Kubernetes and GNU parallel.",
    ],
    examples: [
      "talus split Spec.tla jobs",
      "talus split Spec.tla jobs --parts 32 --engine bounded --length 20",
      'talus split Spec.tla jobs --sweep "N=2..5"',
      "talus split --continue jobs",
    ],
    run: async (settings, terminal) => (await import("./jobs/split.ts")).split(settings, terminal),
  },
  "run-job": {
    summary: "answer one job of `talus split`: DIR/job-1.json",
    about: [
      "Writes the answer beside the job. The exit code is 0 for every answer, also for an error in the spec: only a job that",
      "has none should be run again. When a job has found an error, those that share its folder end.",
    ],
    examples: ["talus run-job jobs/job-1.json"],
    run: async (settings, terminal, signals) =>
      (await import("./jobs/run-job-file.ts")).runJobFile(settings, terminal, signals),
  },
  merge: {
    summary: "make one answer of the jobs that are done: DIR",
    about: ["The strongest answer counts, and an error above all. A job without an answer leaves its part `unknown`."],
    examples: ["talus merge jobs", "talus merge jobs --json --out traces"],
    read: async ({ paths }) => {
      const [{ modelOfRun }, { folderReader }] = await Promise.all([
        import("../cluster/merge-run.ts"),
        import("./jobs/folder-reader.ts"),
      ]);
      return modelOfRun(folderReader(paths[0]));
    },
    ask: async (model, { paths, acceptOtherBuilds }, common) => {
      const [{ mergeRun }, { folderReader }] = await Promise.all([
        import("../cluster/merge-run.ts"),
        import("./jobs/folder-reader.ts"),
      ]);
      return mergeRun(model, folderReader(paths[0]), { ...common, acceptOtherBuilds });
    },
  },
  worker: {
    summary: "answer jobs of `talus check --cluster`: redis://HOST",
    about: [
      "Waits for jobs on a Redis or Valkey server until Ctrl-C, and gives those under way back then. Jobs are specs, never",
      "programs, and read no file of this machine. Needs the packages bullmq and ioredis. TALUS_REDIS_PASSWORD holds the password.",
    ],
    examples: ["talus worker redis://queue.example", "talus worker rediss://talus@queue.example --workers 8"],
    run: async (settings, terminal, signals) => (await import("./jobs/worker.ts")).worker(settings, terminal, signals),
  },
  mcp: {
    summary: "answer an AI agent: the Model Context Protocol over standard input and output",
    about: [
      "Has the tools parse, check, prove, explain, replay, evaluate and init. Answers are short and begin with the verdict;",
      "traces and long texts are files in .talus. Every call has a time limit. Needs @modelcontextprotocol/server.",
    ],
    examples: ["talus mcp", "talus mcp --timeout 120 --library modules"],
    run: async (settings, terminal, signals) => (await import("../mcp/serve.ts")).serve(settings, terminal, signals),
  },
  lsp: {
    summary: "answer an editor: the Language Server Protocol over standard input and output",
    about: [
      "Shows what is wrong while you type, in TLA+, PlusCal and configurations, and knows definitions, references, names and",
      "documentation. Runs check, prove and explain from the text. An editor starts it; docs/guide/editors.md says how.",
    ],
    examples: ["talus lsp", "talus lsp --library modules"],
    run: async (settings, terminal, signals) => (await import("../lsp/serve.ts")).serve(settings, terminal, signals),
  },
};

/** How `check` and `explain` search. */
function searchOf(settings: Settings): CheckOptions {
  const { length, maxErrors, view, solver, encoding, seed, beyondLength, engines, workers } = settings;
  return {
    length,
    beyondLength,
    engines: engines ?? undefined,
    workers: workers ?? undefined,
    maxErrors,
    ...(view === null ? {} : { view }),
    solver,
    encoding,
    seed,
  };
}
