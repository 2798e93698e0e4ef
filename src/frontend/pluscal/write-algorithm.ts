// Prints the TLA+ translation of an algorithm: declarations, Init, an action for each step, process and procedure,
// Next, Spec and Termination. The definitions are those of the standard translator, without its `knownTraps`. Text is
// built as blocks of tokens (`block.ts`), which keep their spans in the algorithm; `beside`, `spaced` and `below` join
// them.
import { noSpan } from "../../base/span.ts";
import { below, beside, type Block, spaced, type Token, word } from "./block.ts";
import { plusCalDiagnostic } from "./catalogue.ts";
import { dependentRanges } from "./known-traps.ts";
import type { Options } from "./options.ts";
import { Refusal } from "./reader.ts";
import { groups, initialValue, isForever, Splitter, type Step } from "./steps.ts";
import { type Algorithm, allStatements, type Procedure, type Process, type Statement, type Variable } from "./tree.ts";
import { writeFairness } from "./write-fairness.ts";
import { bullets, type StepContext, inParentheses, inStep, wrapped, writeStep } from "./write-step.ts";

/** The widths in columns at which the lists of names after VARIABLES, in `vars` and in a disjunction are wrapped. */
const widths = { declaration: 66, vars: 64, disjunction: 60 } as const;

/** Properties of the whole algorithm that shape its translation. */
export interface Form {
  /** Without `pc`, each process is one step that repeats forever. */
  readonly withPc: boolean;
  /** Whether all processes can terminate, after which the algorithm stutters. */
  readonly canTerminate: boolean;
}

/**
 * Determines the form of an algorithm, given as parsed (`written`) and with macros expanded and labels added
 * (`labelled`). A `goto` in a macro counts even if the macro is never used.
 */
export function formOf(written: Algorithm, labelled: Algorithm): Form {
  const { procedures, processes, body } = labelled;
  const bodies = processes?.map((process) => process.body) ?? [body];
  const all = [...written.macros, ...procedures, ...(processes ?? []), { body }].flatMap((p) => allStatements(p.body));
  const gotoTargets = all.flatMap((statement) => {
    const jump = statement.kind === "call" ? statement.after : statement;
    return jump.kind === "goto" ? [jump.target.text] : [];
  });
  const loopsForever = bodies.map((list) => list.length === 1 && isForever(list[0]));
  const withPc =
    procedures.length > 0 ||
    gotoTargets.length > 0 ||
    all.some(({ label }) => label !== null && label.fairness !== "") ||
    loopsForever.includes(false) ||
    bodies.some((list) => allStatements(list).filter(({ label }) => label !== null).length > 1);
  return { withPc, canTerminate: gotoTargets.includes("Done") || !loopsForever.includes(true) };
}

/** Prints the translation. Precondition: macros are expanded, all labels are present, and names are unique. */
export function writeAlgorithm(algorithm: Algorithm, form: Form, options: Options): Block {
  return new Writer(algorithm, form, options).write();
}

/** Prints the definitions, separated by blank lines. */
class Writer {
  readonly #algorithm: Algorithm;
  readonly #form: Form;
  readonly #options: Options;
  readonly #span = noSpan; // the span of generated text
  /** The global variables, with `pc` and `stack`. */
  readonly #shared: readonly Token[];
  /** The variables of procedures and processes. */
  readonly #processVariables: readonly Token[];
  /** The names of those that are indexed by the process, if there are processes. */
  readonly #local: ReadonlySet<string>;

  constructor(algorithm: Algorithm, form: Form, options: Options) {
    const { procedures, processes, variables } = algorithm;
    this.#algorithm = algorithm;
    this.#form = form;
    this.#options = options;
    const implicit = (name: string): readonly Token[] => word(name, this.#span);
    this.#shared = [
      ...(form.withPc ? implicit("pc") : []),
      ...variables.map(({ name }) => name),
      ...(procedures.length > 0 ? implicit("stack") : []),
    ];
    const procedureVariables = procedures.flatMap((p) => [...p.parameters, ...p.variables].map(({ name }) => name));
    const processSets = (processes ?? []).filter(({ relation }) => relation === "\\in");
    this.#processVariables = [
      ...procedureVariables,
      ...(processes ?? []).flatMap((process) => process.variables.map(({ name }) => name)),
    ];
    const variablesOfSets = processSets.flatMap((process) => process.variables.map(({ name }) => name));
    this.#local = new Set([...procedureVariables, ...variablesOfSets].map(({ text }) => text));
  }

  write(): Block {
    const { processes, procedures, body } = this.#algorithm;
    const { withPc, canTerminate } = this.#form;
    const definitions = [
      this.#declarations(),
      ...(processes === null ? [] : [this.#define("ProcSet", this.#processSet(processes))]),
      this.#define("Init", this.#init()),
      ...procedures.flatMap((procedure) => this.#procedure(procedure)),
      ...(processes ?? []).flatMap((process) => this.#process(process)),
      ...this.#steps(body, "Done", null, this.#context(null), "Next"),
      ...(canTerminate && this.#options.stutterWhenDone ? [this.#terminating()] : []),
      ...(withPc || processes !== null ? [this.#next()] : []),
      this.#define("Spec", writeFairness(this.#algorithm, this.#options)),
      ...(canTerminate && withPc ? [this.#define("Termination", this.#text(`<>(${this.#allDone()})`))] : []),
    ];
    return below(...definitions.flatMap((definition, i) => (i === 0 ? [definition] : [this.#text(""), definition])));
  }

  #text(text: string): Block {
    return word(text, this.#span);
  }

  #define(name: string, body: Block, span = this.#span): Block {
    return spaced(word(name, span), word("==", span), body);
  }

  #context(self: Block | null): StepContext {
    const variables = [...this.#shared, ...this.#processVariables].map(({ text }) => text);
    return { variables, local: this.#local, self };
  }

  #declarations(): Block {
    const { definitions, procedures, processes, variables } = this.#algorithm;
    const all = [...this.#shared, ...this.#processVariables];
    if (all.length === 0) throw new Refusal(plusCalDiagnostic("E157", undefined, this.#algorithm.name.span));
    const spans = new Map(all.map(({ text, span }) => [text, span]));
    const names = (tokens: readonly Token[], width: number): Block =>
      wrapped(
        tokens.map(({ text }) => text),
        width,
        (name) => spans.get(name) ?? this.#span,
      );
    const declare = (tokens: readonly Token[]): readonly Block[] =>
      tokens.length === 0
        ? []
        : [spaced(this.#text(tokens.length === 1 ? "VARIABLE" : "VARIABLES"), names(tokens, widths.declaration))];
    const needsDefaultValue = [
      ...variables,
      ...procedures.flatMap((p) => [...p.parameters, ...p.variables]),
      ...(processes ?? []).flatMap((p) => p.variables),
    ].some(({ value }) => value === null);
    return below(
      ...(needsDefaultValue ? [this.#text("CONSTANT defaultInitValue")] : []),
      ...(definitions.length === 0
        ? declare(all)
        : [
            ...declare(this.#shared),
            this.#text(""),
            this.#text("(* define statement *)"),
            definitions,
            this.#text(""),
            ...declare(this.#processVariables),
          ]),
      this.#text(""),
      spaced(this.#text("vars == <<"), names(all, widths.vars), this.#text(">>")),
    );
  }

  #processSet(processes: readonly Process[]): Block {
    const sets = processes.map(({ relation, id }) =>
      relation === "=" ? beside(this.#text("{"), id, this.#text("}")) : beside(this.#text("("), id, this.#text(")")),
    );
    return sets.reduce((union, set) => spaced(union, this.#text("\\cup"), set));
  }

  #init(): Block {
    const { variables, procedures, processes } = this.#algorithm;
    const rows: Block[] = [];
    const add = (title: string, conjuncts: readonly Block[]): void => {
      if (conjuncts.length > 0) rows.push(this.#text(`(* ${title} *)`), bullets("/\\", conjuncts, this.#span));
    };
    const plain = (variable: Variable): Block =>
      spaced([nameAtOrigin(variable)], this.#text(variable.relation), inParentheses(initialValue(variable)));
    add("Global variables", variables.map(plain));
    for (const { name, parameters, variables: own } of procedures)
      add(
        `Procedure ${name.text}`,
        [...parameters, ...own].map((variable) =>
          processes === null ? plain(variable) : this.#initPerProcess(variable, this.#text("ProcSet")),
        ),
      );
    for (const process of processes ?? [])
      add(
        `Process ${process.name.text}`,
        process.relation === "=" ? process.variables.map(plain) : this.#initOfSet(process),
      );
    if (procedures.length > 0) rows.push(this.#text(`/\\ stack = ${this.#forAllProcesses("<< >>")}`));
    if (this.#form.withPc) rows.push(this.#initialPc());
    return below(...rows);
  }

  #forAllProcesses(value: string): string {
    return this.#algorithm.processes === null ? value : `[self \\in ProcSet |-> ${value}]`;
  }

  /** Prints the conjunct of Init that starts each process at its first label. */
  #initialPc(): Block {
    const { processes, body } = this.#algorithm;
    const start = (list: readonly Statement[]): string => `"${list[0]?.label?.name ?? "Done"}"`;
    if (processes === null) return this.#text(`/\\ pc = ${start(body)}`);
    if (processes.length === 1) return this.#text(`/\\ pc = ${this.#forAllProcesses(start(processes[0].body))}`);
    const cases = processes.map(({ relation, id, body: own }, i) =>
      spaced(this.#text(`${i === 0 ? "CASE" : "  []"} self ${relation}`), id, this.#text(`-> ${start(own)}`)),
    );
    return beside(this.#text("/\\ pc = [self \\in ProcSet |-> "), below(...cases), this.#text("]"));
  }

  /** Prints the initial conditions of the variables of a set of processes. If each process chooses `y` from its own
   *  set S, that is `y \in [P -> UNION {S : self \in P}]` and `\A self \in P : y[self] \in S`. */
  #initOfSet(process: Process): readonly Block[] {
    const { variables, id } = process;
    const dependent = this.#options.standard === true ? [] : dependentRanges(process).map(({ variable }) => variable);
    return variables.flatMap((variable) => {
      if (!dependent.includes(variable)) return [this.#initPerProcess(variable, id)];
      const name = [nameAtOrigin(variable)];
      const own = inStep(initialValue(variable), new Set(), this.#context(this.#text("self")));
      const range = beside(this.#text("("), own, this.#text(")"));
      const ranges = beside(this.#text(" -> UNION {"), range, this.#text(" : self \\in "), id, this.#text("}]"));
      return [
        beside(name, this.#text(" \\in ["), id, ranges),
        beside(this.#text("\\A self \\in "), id, this.#text(" : "), name, this.#text("[self] \\in "), range),
      ];
    });
  }

  /** Prints the initial condition of a variable that has one value per process in `set`. */
  #initPerProcess(variable: Variable, set: Block): Block {
    const { relation } = variable;
    const self =
      relation === "=" ? this.#text("self") : beside(this.#text("CHOOSE self \\in "), set, this.#text(" : TRUE"));
    const value = inStep(initialValue(variable), new Set(), this.#context(self));
    const name = [nameAtOrigin(variable)];
    return relation === "="
      ? beside(spaced(name, this.#text("= [self \\in"), set, this.#text("|->"), value), this.#text("]"))
      : beside(
          spaced(name, this.#text("\\in"), beside(this.#text("["), set), this.#text("->"), value),
          this.#text("]"),
        );
  }

  /** Prints the definitions of a body's steps. `onlyStepName` is the name of the only step if the algorithm has no
   *  `pc`. */
  #steps(
    body: readonly Statement[],
    next: string,
    caller: Procedure | null,
    context: StepContext,
    onlyStepName: string,
  ): readonly Block[] {
    const { withPc } = this.#form;
    const parameter =
      context.self !== null && context.self.length === 1 && context.self[0].text === "self" ? "(self)" : "";
    return this.#split(body, next, caller).map((step) =>
      this.#define(`${withPc ? step.label.name : onlyStepName}${parameter}`, writeStep(step, context), step.span),
    );
  }

  #split(body: readonly Statement[], next: string, caller: Procedure | null): readonly Step[] {
    const isStandard = this.#options.standard === true;
    return new Splitter(this.#algorithm.procedures, this.#form.withPc, caller, isStandard).steps(
      groups(body).tail,
      next,
    );
  }

  #procedure(procedure: Procedure): readonly Block[] {
    const { name, body } = procedure;
    const self = this.#algorithm.processes === null ? null : this.#text("self");
    const steps = this.#steps(body, "Error", procedure, this.#context(self), "");
    return [...steps, this.#actionOfSteps(name, this.#split(body, "Error", procedure), self === null ? "" : "(self)")];
  }

  #process({ name, relation, id, body }: Process): readonly Block[] {
    const self = relation === "=" ? id : this.#text("self");
    const steps = this.#steps(body, "Done", null, this.#context(self), name.text);
    const parameter = relation === "=" ? "" : "(self)";
    return this.#form.withPc
      ? [...steps, this.#actionOfSteps(name, this.#split(body, "Done", null), parameter)]
      : steps;
  }

  /** Defines the action of a process or procedure: the disjunction of its steps. */
  #actionOfSteps(name: Token, steps: readonly Step[], parameter: string): Block {
    const actions = steps.map(({ label }) => beside(word(label.name, label.span), this.#text(parameter)));
    return this.#define(`${name.text}${parameter}`, this.#disjunction(actions), name.span);
  }

  /** Prints a wrapped disjunction. Continuation rows are indented, so that it is not read as a bulleted list. */
  #disjunction(actions: readonly Block[]): Block {
    const rows: Block[] = [];
    for (const action of actions) {
      const row = rows[rows.length - 1] ?? [];
      const width = [...row, ...action].reduce((sum, { text }) => sum + text.length, 0);
      if (row.length > 0 && width < widths.disjunction && action.every(({ row }) => row === 0))
        rows[rows.length - 1] = spaced(row, this.#or(), action);
      else rows.push(row.length === 0 ? action : beside(this.#text("   "), spaced(this.#or(), action)));
    }
    return below(...rows);
  }

  #or(): Block {
    return this.#text("\\/");
  }

  #allDone(): string {
    return this.#algorithm.processes === null ? 'pc = "Done"' : '\\A self \\in ProcSet: pc[self] = "Done"';
  }

  #terminating(): Block {
    const note = this.#text("(* Allow infinite stuttering to prevent deadlock on termination. *)");
    const conjuncts = [this.#text(this.#allDone()), this.#text("UNCHANGED vars")];
    const both =
      this.#algorithm.processes === null
        ? spaced(conjuncts[0], this.#text("/\\"), conjuncts[1])
        : bullets("/\\", conjuncts, this.#span);
    return below(note, this.#define("Terminating", both));
  }

  #next(): Block {
    const { procedures, processes, body } = this.#algorithm;
    const named = (names: readonly Token[], parameter = ""): readonly Block[] =>
      names.map(({ text, span }) => beside(word(text, span), this.#text(parameter)));
    const existsSelf = (set: Block, actions: readonly Block[]): Block =>
      beside(this.#text("(\\E self \\in "), set, this.#text(": "), this.#disjunction(actions), this.#text(")"));
    const names = procedures.map(({ name }) => name);
    const steps = this.#split(body, "Done", null).map(({ label }) => word(label.name, label.span));
    const actionsOfProcesses = (all: readonly Process[]): readonly Block[] => [
      ...named(all.filter(({ relation }) => relation === "=").map(({ name }) => name)),
      ...(names.length === 0 ? [] : [existsSelf(this.#text("ProcSet"), named(names, "(self)"))]),
      ...all
        .filter(({ relation }) => relation === "\\in")
        .map(({ name, id }) => existsSelf(id, named([name], "(self)"))),
    ];
    const actions = processes === null ? [...named(names), ...steps] : actionsOfProcesses(processes);
    const terminating = this.#form.canTerminate && this.#options.stutterWhenDone ? [this.#text("Terminating")] : [];
    return this.#define("Next", this.#disjunction([...actions, ...terminating]));
  }
}

function nameAtOrigin({ name }: Variable): Token {
  return { ...name, row: 0, column: 0 };
}
