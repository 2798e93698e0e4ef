import type { Answer, Checked, CommandName } from "../../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { CheckOptions } from "../../api/check.ts";
import type { InductOptions } from "../../api/induct.ts";
import type { Settings } from "./settings.ts";
import type { Signals } from "./signals.ts";
import type { Terminal } from "./terminal.ts";
import type { Options } from "../../api/options.ts";

/** The implementation of a command. Its code is loaded when it is called. */
export type Command = Question | Task;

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
export interface Common extends Options {
  readonly memoryMegabytes?: number;
  readonly onDraft: (answer: Answer) => void;
}

const askSimulate: Question["ask"] = async (model, settings, common) => {
  const { walks, walkLength: length, seed, profile, uniform, maxErrors, workers } = settings;
  const options = { ...common, walks, length, seed, profile, uniform, maxErrors, workers: workers ?? undefined };
  return (await import("../../api/simulate.ts")).simulate(model, {
    ...options,
    onFound: common.onDraft,
  });
};

/** The commands; `command-help.ts` describes them. */
export const commands: Readonly<Record<CommandName, Command>> = {
  check: {
    ask: async (model, settings, common) => {
      const { check } = await import("../../api/check.ts");
      const { profile, cluster, sweep } = settings;
      const options: CheckOptions = { ...common, ...searchOf(settings), profile };
      if (cluster !== null && sweep.length > 0)
        return (await import("../../api/cluster/sweep-on-cluster.ts")).sweepOnCluster(model, sweep, options, cluster);
      if (cluster !== null)
        return (await import("../../api/cluster/check-on-cluster.ts")).checkOnCluster(model, options, cluster);
      if (sweep.length > 0) return (await import("../../api/sweep.ts")).sweep(model, sweep, options, check);
      return check(model, options);
    },
  },
  prove: {
    ask: async (model, { seed, encoding, profile, workers, strategies }, common) => {
      const { prove } = await import("../../api/prove.ts");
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
          : (await import("../../api/cluster/induct-on-cluster.ts")).inductOnCluster(one, own, cluster);
      if (sweep.length === 0) return ask(model, options);
      return (await import("../../api/sweep.ts")).sweep(model, sweep, options, ask);
    },
  },
  explore: {
    ask: async (model, settings, common) => {
      const { depth, workers, seed, profile, graph, walkLength, coverage } = settings;
      if (settings.simulate) return askSimulate(model, { ...settings, walkLength: depth ?? walkLength }, common);
      const { explore } = await import("../../api/explore.ts");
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
    ask: askSimulate,
  },
  dfs: {
    ask: async (model, { walkLength: length }, common) =>
      (await import("../../api/dfs.ts")).dfs(model, { ...common, length }),
  },
  compare: {
    ask: async (model, { length, solver, encoding, seed, tlc }, common) => {
      const { compare } = await import("../../api/compare.ts");
      const jar = tlc ?? process.env.TLA2TOOLS_JAR;
      return compare(model, { ...common, length, solver, encoding, seed, ...(jar === undefined ? {} : { tlc: jar }) });
    },
  },
  mutate: {
    ask: async (model, { seed, workers, mutant, threshold, cluster }, common) => {
      const options = { ...common, seed, workers: workers ?? undefined, mutant, threshold };
      return cluster === null
        ? (await import("../../api/mutate.ts")).mutate(model, options)
        : (await import("../../api/cluster/mutate-on-cluster.ts")).mutateOnCluster(model, options, cluster);
    },
  },
  test: {
    run: async (settings, terminal, signals) => (await import("./run-tests.ts")).runTests(settings, terminal, signals),
  },
  replay: {
    ask: async (model, { trace }, common) => {
      const { replay } = await import("../../api/replay.ts");
      return replay(model, { ...common, trace: trace ?? "" });
    },
  },
  trace: {
    ask: async (model, { logs, unlogged, fields, actors }, common) => {
      const { trace } = await import("../../api/trace.ts");
      return trace(model, { ...common, logs, unlogged, fields, actors });
    },
  },
  tests: {
    ask: async (model, { cover: goal, depth }, common) => {
      const { tests } = await import("../../api/tests.ts");
      return tests(model, { ...common, goal, ...(depth === null ? {} : { depth }) });
    },
  },
  explain: {
    ask: async (model, settings, common) => {
      const { explain } = await import("../../api/explain.ts");
      const { trace } = settings;
      return explain(model, { ...common, ...searchOf(settings), ...(trace === null ? {} : { trace }) });
    },
  },
  export: {
    ask: async (model, { format }, common) => {
      const { exportModel } = await import("../../api/export.ts");
      return exportModel(model, { ...common, format: format === "smtlib" ? "smtlib" : "aiger" });
    },
  },
  parse: {
    ask: async (model, _, common) => (await import("../../api/parse.ts")).parse(model, common),
  },
  init: {
    ask: async (model, { force }, common) =>
      (await import("../../api/configure.ts")).configure(model, { ...common, force }),
  },
  translate: {
    ask: async (model, { force }, common) =>
      (await import("../../api/translate.ts")).translate(model, { ...common, force }),
  },
  eval: {
    ask: async (model, { expression }, common) =>
      (await import("../../api/evaluate.ts")).evaluate(model, expression ?? "", common),
  },
  split: {
    run: async (settings, terminal) => (await import("./jobs/split.ts")).split(settings, terminal),
  },
  "run-job": {
    run: async (settings, terminal, signals) =>
      (await import("./jobs/run-job-file.ts")).runJobFile(settings, terminal, signals),
  },
  merge: {
    read: async ({ paths }) => {
      const [{ modelOfRun }, { folderReader }] = await Promise.all([
        import("../../api/jobs/merge-run.ts"),
        import("./jobs/folder-reader.ts"),
      ]);
      return modelOfRun(folderReader(paths[0]));
    },
    ask: async (model, { paths, acceptOtherBuilds }, common) => {
      const [{ mergeRun }, { folderReader }] = await Promise.all([
        import("../../api/jobs/merge-run.ts"),
        import("./jobs/folder-reader.ts"),
      ]);
      return mergeRun(model, folderReader(paths[0]), { ...common, acceptOtherBuilds });
    },
  },
  worker: {
    run: async (settings, terminal, signals) => (await import("./jobs/worker.ts")).worker(settings, terminal, signals),
  },
  mcp: {
    run: async (settings, terminal, signals) => (await import("../mcp/serve.ts")).serve(settings, terminal, signals),
  },
  lsp: {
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
