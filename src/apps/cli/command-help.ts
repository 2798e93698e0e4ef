import type { CommandName } from "../../commands/answer/index.ts";

/** The headings of `talus --help`, in order. */
export const commandGroups = {
  main: "Main commands",
  write: "Write a spec",
  find: "Run one search, and explain errors",
  test: "Test specs and implementations",
  distribute: "Distribute a check",
  integrate: "Work with other tools",
} as const;

interface CommandHelp {
  readonly group: keyof typeof commandGroups;
  /** Default: SPEC.tla. */
  readonly operands?: string;
  /** At most 67 characters, so that the list of commands fits 80 columns. */
  readonly summary: string;
  readonly about: readonly string[];
  readonly examples: readonly string[];
}

/** The description of each command, for the help, shell completion and the reference. */
export const commandHelp: Readonly<Record<CommandName, CommandHelp>> = {
  check: {
    group: "main",
    summary: "run all engines in parallel and report the strongest result",
    about: [
      "Checks invariants, temporal properties, deadlock, assertions and evaluation errors with a portfolio of",
      "six engines: the explicit search (--engine explore), the bounded search (bounded), guided search (walks),",
      "chained layers (chained), decision diagrams (diagrams) and the prover (proof).",
      "Every counterexample is replayed, and is a shortest one unless the result says otherwise. Without --timeout,",
      "a run has no time limit: it first covers the bound of 10 steps, which may take hours for a large model. It then",
      "continues while an engine makes progress: for about a minute, or until the explicit search ends if its forecast",
      "is under ten minutes. Ctrl-C prints the result so far. With --length, an error beyond the bound is only a",
      "warning.",
    ],
    examples: [
      "talus check Spec.tla",
      "talus check Spec.tla --engine bounded --length 30",
      "talus check Spec.tla --config Spec_buggy.cfg --length 20 --out traces",
      "talus check Spec.tla --inv TypeOK,Agreement --no-deadlock",
    ],
  },
  prove: {
    group: "main",
    summary: "prove invariants and liveness by inferring an inductive invariant",
    about: [
      "Infers an inductive invariant with IC3, Houdini and Spacer, or finds a counterexample. The certificate is a",
      "TLA+ module (--out writes it), which is parsed again and validated before the proof is reported.",
    ],
    examples: ["talus prove Spec.tla", "talus prove Spec.tla --inv Agreement --out proof"],
  },
  induct: {
    group: "main",
    summary: "check that a given invariant is inductive and implies safety",
    about: [
      "Checks Init => Inv, Inv /\\ Next => Inv' and Inv => Safety, for each conjunct and action. A failure is shown",
      "as a counterexample to induction: a state that satisfies the invariant, a step, and the violated conjunct.",
      "Constrain a variable with x \\in S, x \\subseteq S or x = e; otherwise Talus tries to infer and prove its type.",
    ],
    examples: [
      "talus induct Spec.tla --inv Inductive --safety Agreement",
      "talus induct Spec.tla --inv TypeOK,Ordered --length 2",
      "talus induct Spec.tla --inv Inductive --max-error 5 --view pc",
      "talus induct Spec.tla --inv Inductive --sweep N=3..6",
    ],
  },
  explore: {
    group: "find",
    summary: "explicit search: visit every reachable state, like TLC",
    about: [
      "Searches breadth first, and checks invariants, temporal properties, deadlock, assertions and",
      "evaluation errors. CONSTRAINT, ACTION_CONSTRAINT, VIEW, SYMMETRY, POSTCONDITION and _POSSIBLE work as in TLC.",
      "The first safety violation found has a shortest trace. Prints the state counts, depth and outdegree.",
    ],
    examples: [
      "talus explore Spec.tla",
      "talus explore Spec.tla --workers 4 --checkpoint states",
      "talus explore Spec.tla --depth 10 --timeout 60 --json",
    ],
  },
  simulate: {
    group: "find",
    summary: "guided search: look for deep errors with random walks",
    about: [
      "Takes short random walks that restart from rare states, up to --length steps from an initial state, and minimizes",
      "the trace of an error. The same seed and --workers take the same walks. Walks are not a proof: without a violation",
      "the verdict is 'unknown', with the depth reached, the actions never taken, and whether coverage was still growing.",
    ],
    examples: ["talus simulate Spec.tla", "talus simulate Spec.tla --walks 100000 --length 200 --seed 7"],
  },
  dfs: {
    group: "find",
    summary: "depth-first search to a bound",
    about: [
      "Searches depth-first, up to --length steps. This often finds a deep error after few states, but rarely with a",
      "shortest trace. If it finds no error, all behaviours up to that length were checked.",
    ],
    examples: ["talus dfs Spec.tla", "talus dfs Spec.tla --length 500 --inv Safe"],
  },
  compare: {
    group: "main",
    summary: "compare the bounded and the explicit search, and optionally TLC",
    about: [
      "Runs check, explore and a reference enumeration to the same depth. Compares their verdicts, violated",
      "properties, counterexample lengths, states at small depths and temporal properties, and replays each engine's",
      "trace in the other. With --tlc, TLC also runs and confirms the counterexample. A disagreement exits with 21,",
      "names the first differing state or property, and writes both traces to --out (default: SPEC_compare).",
    ],
    examples: ["talus compare Spec.tla --length 6", "talus compare Spec.tla --length 8 --tlc tla2tools.jar --json"],
  },
  mutate: {
    group: "test",
    summary: "mutation testing: find bugs that the properties would miss",
    about: [
      "Checks the spec, then applies one mutation at a time: drops a guard or a fairness condition, shifts a",
      "comparison, replaces \\A with \\E, leaves a variable unchanged, or makes the condition of an IF constant. Lists",
      "the surviving mutants. --out writes a report for Stryker's viewer.",
    ],
    examples: [
      "talus mutate Spec.tla",
      "talus mutate Spec.tla --mutant 7 --explain",
      "talus mutate Spec.tla --threshold 60",
    ],
  },
  test: {
    group: "main",
    operands: "[PATH...]",
    summary: "regression-test all models of a repository against talus.json",
    about: [
      "Checks each configuration and compares the verdict, violated property and trace length with talus.json. A",
      "model also fails if it checks less than before: fewer states, an action that is no longer taken, a missing",
      "invariant or a changed constant. --update records the current results. Results are cached in .talus until a",
      "dependency changes.",
    ],
    examples: ["talus test", "talus test specs --junit results.xml", "talus test specs/Lock.cfg --update"],
  },
  replay: {
    group: "find",
    operands: "TRACE.itf.json SPEC.tla",
    summary: "check a saved trace against the spec",
    about: [
      "Reads a trace in ITF or TLC's JSON format. If the spec does not allow it, shows the first step that violates",
      "Next and the failing conjunct of the closest action. Also lists the invariants and properties that the trace",
      "violates; the exit code is 0 as long as the spec allows the trace.",
    ],
    examples: [
      "talus replay traces/Spec_Trace1.itf.json Spec.tla",
      "talus replay violation.itf.json Spec.tla --config Spec_small.cfg --json",
    ],
  },
  trace: {
    group: "test",
    operands: "SPEC.tla LOG.ndjson...",
    summary: "trace validation: check an implementation's log against the spec",
    about: [
      "Each log line is a JSON object that describes one step: the action, its arguments, the process, and full or",
      "partial values of variables after it. Omitted fields are unconstrained. A rejected line is shown with the",
      "reason and the relevant earlier lines. Several logs are merged by their clocks. An operator FromLog(line) in",
      "the spec can translate other formats. A log may be gzipped; - is standard input.",
    ],
    examples: ["talus trace Raft.tla run.ndjson", "talus trace Raft.tla n1.ndjson n2.ndjson --unlogged 2 --json"],
  },
  tests: {
    group: "test",
    summary: "generate model-based tests for an implementation",
    about: [
      "Generates a small set of behaviours, shortest first, that cover every action, pair of actions or branch, and",
      "explains each uncovered goal. --out writes each behaviour in the Informal Trace Format (ITF), and as a log",
      "for `talus trace`. --cover all gives the strongest suite: it adds premises, outcomes of expressions and walks.",
    ],
    examples: ["talus gen-tests Spec.tla --cover all --out tests", "talus gen-tests Spec.tla --cover pairs --depth 12"],
  },
  explain: {
    group: "find",
    operands: "SPEC.tla [TRACE.itf.json]",
    summary: "explain why a counterexample violates the property",
    about: [
      "Finds a counterexample as `talus check` does, or reads a trace from any tool. Shows the changes in each step,",
      "the failing subformulas with their values (for a deadlock, why each action is disabled), the earlier values",
      "that the failure depends on, and the nondeterministic choices that force it.",
    ],
    examples: [
      "talus explain Spec.tla",
      "talus explain Spec.tla --config Spec_buggy.cfg --out record",
      "talus explain Spec.tla violation.itf.json",
    ],
  },
  export: {
    group: "integrate",
    summary: "export the transition system as AIGER or SMT-LIB",
    about: [
      "Writes the initial states, transition relation and bad states that `talus prove` uses, with a symbol table of",
      "TLA+ names.",
    ],
    examples: ["talus export Spec.tla --out model", "talus export Spec.tla --format smtlib --out model"],
  },
  parse: {
    group: "write",
    summary: "check syntax, names and levels, and list the definitions",
    about: [
      "Parses the spec and the modules it extends or instantiates, and reports every error. Nothing is evaluated.",
    ],
    examples: ["talus parse Spec.tla", "talus parse Spec.tla --json"],
  },
  init: {
    group: "write",
    summary: "generate a configuration for a spec",
    about: [
      "Writes SPEC.cfg with a sample value for each CONSTANT, the behaviour spec (Spec, or Init and Next), and",
      "candidate invariants and properties; doubtful ones are commented out with the reason. The sample values",
      "satisfy the ASSUMEs where possible. Review them before you trust a result.",
    ],
    examples: ["talus init Spec.tla", "talus init Spec.tla --force"],
  },
  translate: {
    group: "write",
    summary: "translate a PlusCal algorithm or a Quint spec to TLA+",
    about: [
      "Writes the translation and its checksums between BEGIN TRANSLATION and END TRANSLATION, and leaves the rest",
      "of the file unchanged. Only other tools need it: Talus reads PlusCal directly.",
      "For a Quint spec, writes a module and its configuration beside it.",
    ],
    examples: ["talus translate Spec.tla"],
  },
  eval: {
    group: "write",
    operands: "EXPRESSION [SPEC.tla [TRACE.itf.json]]",
    summary: "evaluate an expression, alone or along a saved trace",
    about: [
      "With a spec, its definitions are in scope and the CONSTANTS take their values from its configuration. Without",
      "one, the standard modules are in scope. With a trace, the expression may refer to variables: it is evaluated",
      "in each state, or in each step if it has primes.",
    ],
    examples: [
      'talus eval "1..3"',
      'talus eval "Cardinality(Quorum)" Spec.tla --const "Node={n1,n2,n3}"',
      'talus eval "Len(log[n1])" Spec.tla traces/Spec_Trace1.itf.json',
    ],
  },
  step: {
    group: "write",
    operands: "SPEC.tla [TRACE.itf.json] [STEP...]",
    summary: "take steps, and show the enabled steps and the failing guards",
    about: [
      "Starts in an initial state, or in a state of a saved trace. A STEP is an action with or without its arguments,",
      "the number of an enabled step, or an action formula; NAME#2 is the second step that fits. If there are several",
      "initial states, the first STEP selects one: Init#2, or a state predicate. Without a STEP, a terminal asks for",
      "them one by one. The exit code is 0 if all steps were taken, even if an invariant is violated.",
    ],
    examples: [
      "talus step Spec.tla",
      'talus step Spec.tla "Send(a, b)" "Receive(b)" --out traces',
      "talus step Spec.tla traces/Spec_Trace1.itf.json --state 3 Timeout",
    ],
  },
  split: {
    group: "distribute",
    operands: "SPEC.tla DIR",
    summary: "split a check into job files",
    about: [
      "Writes one file per job (DIR/job-1.json, ...) and a bundle of the spec's source files. Run each job on any",
      "machine with `talus run-job`, then combine the results with `talus merge DIR`. docs/guide/cluster.md has",
      "templates for GitHub Actions, Slurm, Kubernetes and GNU parallel.",
    ],
    examples: [
      "talus split Spec.tla jobs",
      "talus split Spec.tla jobs --parts 32 --engine walks",
      'talus split Spec.tla jobs --sweep "N=2..5"',
      "talus split --continue jobs",
    ],
  },
  "run-job": {
    group: "distribute",
    operands: "DIR/job-1.json",
    summary: "run one job file",
    about: [
      "Writes the result next to the job file. The exit code is 0 for every result, including a violation, so that",
      "schedulers retry only jobs without one. When a job finds an error, the other jobs in its directory stop.",
    ],
    examples: ["talus run-job jobs/job-1.json"],
  },
  merge: {
    group: "distribute",
    operands: "DIR",
    summary: "combine the results of finished jobs",
    about: [
      "Reports an error if any job found one, and otherwise the strongest combined result. An unfinished job leaves",
      "its part `unknown`.",
    ],
    examples: ["talus merge jobs", "talus merge jobs --json --out traces"],
  },
  worker: {
    group: "distribute",
    operands: "redis://HOST",
    summary: "run jobs from a Redis queue, for --cluster",
    about: [
      "Takes jobs from a Redis or Valkey server until Ctrl-C, which requeues the running ones. Jobs are specs, never",
      "programs, and cannot read local files. Requires the packages bullmq and ioredis. Set the password in",
      "TALUS_REDIS_PASSWORD.",
    ],
    examples: ["talus worker redis://queue.example", "talus worker rediss://talus@queue.example --workers 8"],
  },
  mcp: {
    group: "integrate",
    operands: "",
    summary: "start the Model Context Protocol server for AI agents",
    about: [
      "Serves the tools parse, init, check, prove, induct, explain, mutate, replay, evaluate, step, simulate, trace",
      "and test over standard input and output. Results are short and start with the verdict; traces and long output",
      "are written to .talus. Every call has a time limit and a memory budget.",
    ],
    examples: ["talus mcp", "talus mcp --timeout 120 --library modules"],
  },
  lsp: {
    group: "integrate",
    operands: "",
    summary: "start the language server",
    about: [
      "Speaks the Language Server Protocol over standard input and output. Provides diagnostics for TLA+, PlusCal",
      "and configurations, go to definition, references, completion and hover, and runs check, prove, induct and",
      "explain from the editor. See docs/guide/editors.md for the setup.",
    ],
    examples: ["talus lsp", "talus lsp --library modules"],
  },
};
