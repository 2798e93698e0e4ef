import { noSpan } from "../../base/span.ts";
import { type Catalogue, type Diagnostic, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";
import { SolverUnavailable } from "../../solver/solver-unavailable.ts";

/** The diagnostics about a command's options, its input files and its run. */
export const runCatalogue = {
  E601: {
    text: (p: { name: string; whole: boolean }) =>
      `${p.whole ? `the property '${p.name}'` : `a part of the property '${p.name}'`} is a liveness property, which this command does not check`,
    hint: "everything else is checked; `talus check`, `talus explore` and `talus prove` check liveness",
  },
  E705: {
    text: (p: { solver: string; reason: string }) => `the solver '${p.solver}' cannot be used: ${p.reason}`,
    hint: "omit --solver to use the built-in solvers",
  },
  E706: {
    text: () => "the model has no initial predicate and no next-state relation",
    hint: "give --init and --next, or a config with SPECIFICATION",
  },
  E707: {
    text: (p: { path: string; reason: string }) => `cannot read the trace '${p.path}': ${p.reason}`,
    hint: "talus replay TRACE.itf.json SPEC.tla",
  },
  E708: {
    text: (p: { path: string; problem: string }) =>
      `'${p.path}' is not a trace in the Informal Trace Format: the trace ${p.problem}`,
  },
  E759: {
    text: (p: { path: string; reason: string }) => `the TLC trace '${p.path}' does not match the spec: ${p.reason}`,
    hint: "TLC's JSON does not distinguish sets from sequences, so Talus needs a matching behaviour; ITF is exact",
  },
  E709: {
    text: (p: { path: string; names: string }) => `the trace '${p.path}' has no values for ${p.names}`,
    hint: "every variable of the spec needs a value in every state",
  },
  E712: {
    text: () => "the expression depends on the state, and no trace was given",
    hint: "talus eval EXPR SPEC.tla TRACE.itf.json evaluates it along a trace, and talus check --inv EXPR in every state",
  },
  E713: {
    text: (p: { path: string }) => `the spec already has a configuration: '${p.path}'`,
    hint: "--force overwrites it",
  },
  E715: {
    text: (p: { path: string; reason: string }) => `cannot read the log '${p.path}': ${p.reason}`,
    hint: "talus trace SPEC.tla LOG.ndjson",
  },
  E716: {
    text: (p: { path: string; line: number; problem: string }) =>
      p.line === 0 ? `'${p.path}': ${p.problem}` : `line ${p.line} of '${p.path}' ${p.problem}`,
    hint: "each line is a JSON object with an action, its arguments, the process, and values of variables; --field NAME=ROLE renames or ignores a field, and an operator FromLog(line) of the spec can translate anything else",
  },
  E770: {
    text: (p: { option: string; problem: string }) => `invalid ${p.option} for trace validation: ${p.problem}`,
    hint: "--field names a field of the log, after FromLog; --actor names an action and one of its parameters",
  },
  E771: {
    text: (p: { path: string; line: number; clock: string; problem: string }) =>
      `the clock ${p.clock} on line ${p.line} of '${p.path}' cannot be ordered: ${p.problem}`,
    hint: "all logs need clocks of one format that never decrease within a log; --field NAME=ignore leaves a field out",
  },
  W770: {
    kind: "housekeeping",
    text: (p: { path: string; what: string }) => `skipped ${p.what} of '${p.path}'`,
  },
  W771: {
    kind: "advice",
    text: (p: { field: string; role: string; outcome: string }) =>
      `'${p.field}' is both a variable of the spec and a reserved log field. ${p.outcome}. Choose with --field ${p.field}=variable or --field ${p.field}=${p.role}`,
  },
  W772: {
    kind: "advice",
    text: (p: { action: string; parameters: readonly string[] }) =>
      `the process of ${p.action} may be its argument ${p.parameters.join(" or ")}; any is accepted if it is the same on every line`,
    hint: "--actor ACTION=ARG names the argument that identifies the process",
  },
  W773: {
    kind: "advice",
    text: (p: { action: string }) =>
      `no argument of ${p.action} is the line's process, so any process may take this step`,
    hint: "--actor ACTION=ARG names the argument or its field, such as m.dest; --actor ACTION=none confirms this",
  },
  W774: {
    kind: "advice",
    text: (p: { path: string; line: number }) =>
      `the clock runs backwards on line ${p.line} of '${p.path}'; the lines were checked in the order of the file`,
    hint: "to order them by their clocks, sort the file or give each process its own",
  },
  W775: {
    kind: "advice",
    text: (p: { field: string }) =>
      `the logs were merged by their field '${p.field}', which assumes synchronized clocks`,
    hint: "--field NAME=clock confirms this; --field NAME=ignore allows any interleaving",
  },
  W777: {
    kind: "housekeeping",
    text: (p: { name: string }) =>
      `the assumption ${p.name} was not checked: it cannot be enumerated, and Z3 did not decide it`,
    hint: "the induction does not use it; check by hand that the configured constants satisfy it",
  },
  E718: {
    text: (p: { path: string }) => `there is no PlusCal algorithm in '${p.path}'`,
    hint: "an algorithm is written in a comment and begins with --algorithm Name",
  },
  E719: {
    text: (p: { path: string; isEdited: boolean }) =>
      `the translation in '${p.path}' ${p.isEdited ? "was edited" : "may contain edits"}`,
    hint: "--force replaces it, and keeps a backup",
  },
  E730: {
    text: (p: { name: string; option: string }) =>
      `'${p.name}' is not a state predicate, which ${p.option} of talus induct needs`,
    hint: "`talus check` and `talus prove` take an action with --inv",
  },
  E731: {
    text: (p: { option: string; fault: string; choices: string }) =>
      `${p.option} ${p.fault}${p.choices === "" ? "" : `; choose from ${p.choices}`}`,
    hint: "talus induct --full lists the obligations, and a proof says which constants can have other sizes",
  },
  W762: {
    kind: "housekeeping",
    text: (p: { name: string }) => `the initial condition of ${p.name} is not checked, as in TLC's simulation mode`,
    hint: "without --skip-initial, it is checked",
  },
  W764: {
    kind: "housekeeping",
    text: (p: { name: string }) => `the export omits the temporal part of the property '${p.name}'`,
    hint: "a checker's 'safe' says nothing about it; talus check and talus prove check it",
  },
  W731: {
    kind: "advice",
    text: (p: { bound: number; error: string }) => `the spec has an error beyond --length ${p.bound}: ${p.error}`,
    hint: "--beyond-length makes it the verdict and shows the trace; --json has the trace under 'beyond'",
  },
  W732: {
    kind: "housekeeping",
    text: (p: { option: string }) => `--${p.option} selects the bounded search alone; the other engines did not run`,
    hint: "omit it to run all engines, or add --engine bounded to confirm the choice",
  },
  W733: {
    kind: "housekeeping",
    text: (p: { option: string; engines: string }) => `--${p.option} has no effect with --engine ${p.engines}`,
    hint: "--engine bounded supports it",
  },
  E736: {
    text: (p: { text: string }) => `the witness ${p.text} has the wrong number of arguments for this action of Next`,
    hint: "write the action as a trace prints it, or only its name for any arguments",
  },
  W735: {
    kind: "housekeeping",
    text: (p: { reason: string }) => `the search could not go on past the undefined value (${p.reason})`,
    hint: "only the bounded search skips undefined values; guard the expression",
  },
  W734: {
    kind: "housekeeping",
    text: () => "only one counterexample is shown: the bounded search, which looks for more, did not reach its length",
    hint: "talus simulate --max-error N and talus explore --continue find several deep errors",
  },
  W714: {
    kind: "housekeeping",
    text: (p: { names: readonly string[] }) => `cannot infer a sample value for ${p.names.join(", ")}`,
    hint: "complete the configuration before you use it",
  },
  W720: {
    kind: "housekeeping",
    text: () => "the sample values of the constants do not satisfy this ASSUME",
    hint: "change them in the configuration before you use it",
  },
  W710: {
    kind: "housekeeping",
    text: (p: { path: string; names: string }) =>
      `the trace '${p.path}' has values for ${p.names}, which the spec does not declare; they are ignored`,
  },
  W712: {
    kind: "housekeeping",
    text: (p: { engine: string; message: string }) =>
      `the engine '${p.engine}' stopped with an internal error: ${p.message}`,
    hint: "the verdict comes from the other engines; please report this with the spec",
  },
  W715: {
    kind: "housekeeping",
    text: (p: { engine: string; error: string }) =>
      `a bug in Talus: the engine '${p.engine}' found no error within the depth of this one: ${p.error}`,
    hint: "the counterexample was replayed and is valid; please report this with the spec",
  },
  W716: {
    kind: "housekeeping",
    text: (p: { isOff: boolean; isFirstOrder?: boolean }) =>
      p.isFirstOrder === true
        ? "the first-order encoding of this proof was not cross-checked: no concrete step could be tested"
        : `this result was not cross-checked${p.isOff ? "" : ": the explicit evaluator could not evaluate any state"}`,
    hint: "it rests on the symbolic encoding alone",
  },
  W717: {
    kind: "housekeeping",
    text: (p: { engine: string; message: string }) =>
      `a bug in Talus: the explicit evaluator refutes the symbolic encoding of '${p.engine}': ${p.message}`,
    hint: "no symbolic engine can show that this spec has no error; try `talus explore`, and please report this with the spec",
  },
  W767: {
    kind: "housekeeping",
    text: (p: { focus: string; fault: string; others: string }) =>
      `the focus ${p.focus} ${p.fault}${p.others === "" ? "" : `; choose from ${p.others}`}`,
    hint: "the first failure is shown instead",
  },
  E780: {
    text: (p: { folder: string; reason: string }) => `cannot resume from ${p.folder}: ${p.reason}`,
    hint: "resume with the original model and options, or start a new search with an empty folder",
  },
  E781: {
    text: (p: { reason: string }) => `cannot store states: ${p.reason}`,
    hint: "each search needs a writable folder of its own",
  },
  W781: {
    kind: "housekeeping",
    text: (p: { states: number }) => `the graph shows only the first ${p.states} states`,
    hint: "use smaller constants to draw all states",
  },
  W780: {
    kind: "housekeeping",
    text: (p: { reason: string }) => `no checkpoints are saved: ${p.reason}`,
    hint: "checkpoints need the command line, or the library under Node.js",
  },
  W782: {
    kind: "housekeeping",
    text: (p: { folder: string; reason: string }) =>
      `the search of the checkpoint in ${p.folder} starts again from Init: ${p.reason}`,
    hint: "its files stay until the new search has got as far",
  },
  W783: {
    kind: "housekeeping",
    text: (p: { folder: string; others: string; own: string }) =>
      `the checkpoint in ${p.folder} contains states from Talus ${p.others}, and this is ${p.own}`,
    hint: "those states are not checked again: no fault of that build is known that affects this model",
  },
  W784: {
    kind: "housekeeping",
    text: (p: { name: string; reason: string }) => `cannot read hints from ${p.name}: ${p.reason}`,
    hint: "the run goes without hints and leaves the file unchanged; name another file, or delete this one",
  },
  W785: {
    kind: "housekeeping",
    text: (p: { name: string; reason: string }) => `cannot write hints to ${p.name}: ${p.reason}`,
    hint: "the result is not affected, but the next run cannot use its traces",
  },
  W789: {
    kind: "advice",
    text: (p: { name: string; type: string }) =>
      `the values of ${p.name} are of different kinds, so the inferred type ${p.type} cannot be evaluated`,
    hint: "use a model value, such as None, in place of a number or string that stands for no value",
  },
  W790: {
    kind: "advice",
    text: (p: { instance: string; error: string }) => `with ${p.instance}: ${p.error}`,
    hint: "this error does not replay on the configured model, which may or may not have it; check the instance to see its trace",
  },
  W791: {
    kind: "housekeeping",
    text: (p: { name: string }) => `${p.name} ran out of its budget, and might have given a proof`,
    hint: "name a type invariant after --inv that gives each variable its smallest set",
  },
  W792: {
    kind: "advice",
    text: (p: { sets: string; reason: string }) =>
      `this type rules out a proof for other sizes of ${p.sets}: ${p.reason}`,
    hint: "give the variable a wider type, and state the rest as a lemma; a proof for the configured sizes is unaffected",
  },
} as const satisfies Catalogue;

export const runDiagnostic = diagnosticsOf(runCatalogue);

/** Converts a `SolverUnavailable` error to diagnostic E705. Rethrows any other error. */
export function unusableSolver(solver: string, error: unknown): Diagnostic {
  if (!(error instanceof SolverUnavailable)) throw error;
  return runDiagnostic("E705", { solver, reason: error.message }, noSpan);
}
