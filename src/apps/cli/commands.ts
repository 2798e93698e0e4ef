import type { Answer, Checked, CommandName } from "../../commands/answer/index.ts";
import type { InductOptions } from "../../commands/api/induct.ts";
import type { Options } from "../../commands/api/options.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Settings } from "./settings.ts";
import type { Signals } from "./signals.ts";
import type { Terminal } from "./terminal.ts";

/** The implementation of a command. Its code is loaded when it is called. */
export type Command = Question | Task;

/** Most commands ask something of one model. `options` are those of the settings, with listeners and the time left. */
interface Question {
  readonly ask: (model: Model, options: Options, settings: Settings) => Promise<Answer>;
  /** Where the model is read from, if not from the files that the settings name. */
  readonly read?: (settings: Settings) => Promise<Model>;
}

/** Others have threads and output of their own, and come back with the exit code. */
interface Task {
  readonly run: (settings: Settings, terminal: Terminal, signals: Signals) => Promise<number>;
}

const askSimulate = async (model: Model, options: Options): Promise<Checked> =>
  (await import("../../commands/api/simulate.ts")).simulate(model, {
    ...options,
    onFound: (found) => options.onDraft?.(found, Infinity),
  });

/** The commands; `command-help.ts` describes them. */
export const commands: Readonly<Record<CommandName, Command>> = {
  check: {
    ask: async (model, options, { cluster, sweep }) => {
      const { check } = await import("../../commands/api/check.ts");
      if (cluster !== null && sweep.length > 0)
        return (await import("../../commands/cluster/sweep-on-cluster.ts")).sweepOnCluster(
          model,
          sweep,
          options,
          cluster,
        );
      if (cluster !== null)
        return (await import("../../commands/cluster/check-on-cluster.ts")).checkOnCluster(model, options, cluster);
      if (sweep.length > 0) return (await import("../../commands/api/sweep.ts")).sweep(model, sweep, options, check);
      return check(model, options);
    },
  },
  prove: {
    ask: async (model, options) => (await import("../../commands/api/prove.ts")).prove(model, options),
  },
  induct: {
    ask: async (model, options, { cluster, sweep }) => {
      const { induct } = await import("../../commands/api/induct.ts");
      const ask = async (one: Model, own: InductOptions): Promise<Checked> =>
        cluster === null
          ? induct(one, own)
          : (await import("../../commands/cluster/induct-on-cluster.ts")).inductOnCluster(one, own, cluster);
      const induction = { candidate: [], ...options, length: Math.max(1, options.length ?? 1) };
      if (sweep.length === 0) return ask(model, induction);
      return (await import("../../commands/api/sweep.ts")).sweep(model, sweep, induction, ask);
    },
  },
  explore: {
    ask: async (model, options, { simulate, coverage }) => {
      if (simulate) return askSimulate(model, { ...options, length: options.depth });
      // which action finds a state first is chance where several threads search
      return (await import("../../commands/api/explore.ts")).explore(
        model,
        coverage ? { workers: 1, ...options } : options,
      );
    },
  },
  simulate: { ask: askSimulate },
  dfs: {
    ask: async (model, options) => (await import("../../commands/api/dfs.ts")).dfs(model, options),
  },
  compare: {
    ask: async (model, options) =>
      (await import("../../commands/api/compare.ts")).compare(model, { tlc: process.env.TLA2TOOLS_JAR, ...options }),
  },
  mutate: {
    ask: async (model, options, { cluster }) =>
      cluster === null
        ? (await import("../../commands/api/mutate.ts")).mutate(model, options)
        : (await import("../../commands/cluster/mutate-on-cluster.ts")).mutateOnCluster(model, options, cluster),
  },
  test: {
    run: async (settings, terminal, signals) => (await import("./run-tests.ts")).runTests(settings, terminal, signals),
  },
  replay: {
    ask: async (model, options) =>
      (await import("../../commands/api/replay.ts")).replay(model, { trace: "", ...options }),
  },
  step: {
    ask: async (model, options, { steps, state }) =>
      (await import("../../commands/api/step.ts")).step(model, { ...options, steps, state }),
  },
  trace: {
    ask: async (model, options) => (await import("../../commands/api/trace.ts")).trace(model, { logs: [], ...options }),
  },
  tests: {
    ask: async (model, options) => (await import("../../commands/api/tests.ts")).tests(model, options),
  },
  explain: {
    ask: async (model, options) => (await import("../../commands/api/explain.ts")).explain(model, options),
  },
  export: {
    ask: async (model, options) => (await import("../../commands/api/export.ts")).exportModel(model, options),
  },
  parse: {
    ask: async (model, options) => (await import("../../commands/api/parse.ts")).parse(model, options),
  },
  init: {
    ask: async (model, options) => (await import("../../commands/api/configure.ts")).configure(model, options),
  },
  translate: {
    ask: async (model, options) => (await import("../../commands/api/translate.ts")).translate(model, options),
  },
  eval: {
    ask: async (model, options, { expression, state }) =>
      (await import("../../commands/api/evaluate.ts")).evaluate(model, expression, { ...options, state }),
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
      const { modelOfRun, folderReader } = await import("../../commands/jobs/index.ts");
      return modelOfRun(folderReader(paths[0]));
    },
    ask: async (model, options, { paths }) => {
      const { mergeRun, folderReader } = await import("../../commands/jobs/index.ts");
      return mergeRun(model, folderReader(paths[0]), options);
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
