import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

const didYouMean = (near: string | null): string => (near === null ? "" : `; did you mean '${near}'?`);

/**
 * The diagnostics of PlusCal algorithms; errors in their expressions are reported by the TLA+ parser. `near` is a
 * similar name that exists, and `repair` offers it as a quick fix.
 */
export const plusCalCatalogue = {
  E140: {
    text: (p: { expected: string; found: string }) => `expected ${p.expected} in this algorithm, found ${p.found}`,
  },
  E141: {
    text: (p: { found: string }) => `expected ';' before ${p.found}`,
    hint: "statements are separated by ';'",
  },
  E142: { text: (p: { after: string; found: string }) => `expected an expression after ${p.after}, found ${p.found}` },
  E143: {
    text: (p: { name: string }) => `the label '${p.name}' is in a macro`,
    hint: "a macro is part of a step; use a procedure for several steps",
  },
  E144: { text: (p: { name: string }) => `'${p.name}' cannot be a label`, hint: "this name is reserved in PlusCal" },
  E145: {
    text: () => "this 'either' has only one branch",
    hint: "write either ... or ...",
  },
  E146: {
    text: (p: { kind: string; name: string; near: string | null }) =>
      `there is no ${p.kind} '${p.name}'${didYouMean(p.near)}`,
    repair: (p: { near: string | null }) => p.near,
    hint: "macros and procedures are defined before the processes, and a macro before the macros that use it",
  },
  E147: {
    text: (p: { kind: string; name: string; wanted: number; given: number }) =>
      `the ${p.kind} '${p.name}' has ${p.wanted} parameter${p.wanted === 1 ? "" : "s"}, but is given ${p.given}`,
  },
  E148: {
    text: (p: { reason: string }) => `this statement needs a label: ${p.reason}`,
    hint: "write Name: before it, or add (* PlusCal options (-label) *) to insert labels automatically",
  },
  E149: {
    text: (p: { what: string }) => `${p.what} is not allowed inside 'with'`,
    hint: "a 'with' statement is atomic; move the next step out of its body",
  },
  E150: {
    text: (p: { kind: string; name: string }) => `the ${p.kind} '${p.name}' is declared twice`,
  },
  E151: {
    text: () => "'return' outside of a procedure",
    hint: "write goto Done to end a process",
  },
  E152: {
    text: (p: { name: string; near: string | null }) => `there is no label '${p.name}' here${didYouMean(p.near)}`,
    repair: (p: { near: string | null }) => p.near,
    hint: "the target of a goto must be a label of the same process or procedure, or Done",
  },
  E153: {
    text: (p: { name: string; near: string | null }) => `'${p.name}' is assigned but not declared${didYouMean(p.near)}`,
    repair: (p: { near: string | null }) => p.near,
    hint: "declare it under 'variables'; a name that 'with' binds cannot be assigned",
  },
  E154: {
    text: (p: { name: string }) => `'${p.name}' is assigned twice in one step`,
    hint: "write a label before the second assignment, or join both with ||",
  },
  E155: {
    text: (p: { name: string; value: string }) => `the macro assigns to '${p.name}', but this call passes ${p.value}`,
    hint: "pass a variable",
  },
  W140: {
    kind: "advice",
    text: (p: { option: string }) => `'${p.option}' is not a PlusCal option`,
    hint: "the options are -wf, -sf, -wfNext, -nof, -termination, -noDoneDisjunct, -label, -labelRoot and -lineWidth",
  },
  W141: {
    kind: "advice",
    text: (p: { name: string }) =>
      `in the standard translation, this tail call does not restore the parameters of the recursive procedure '${p.name}': an outer call continues with the values of the inner one`,
    hint: "talus translate writes a translation without this fault",
  },
  W142: {
    kind: "advice",
    text: (p: { name: string; other: string }) =>
      `in the standard translation, every process chooses '${p.name}' using the '${p.other}' of one fixed process, so initial states may be missing`,
    hint: "talus translate writes a translation without this fault",
  },
  W143: {
    kind: "advice",
    text: (p: { kind: string; from: string; to: string; owner: string }) =>
      `this does not refer to the ${p.kind} '${p.from}'${p.owner === "" ? "" : ` of ${p.owner}`}, which the translation renames to '${p.to}'`,
    hint: "the translation makes all names unique; give it a name of its own in the algorithm",
  },
  W144: {
    kind: "advice",
    text: (p: { procedure: string; process: string }) =>
      `the fair process '${p.process}' calls '${p.procedure}' only through a macro, so the standard translation does not make the steps of that procedure fair`,
    hint: "talus translate writes a translation without this fault",
  },
  E156: { text: (p: { opening: string }) => `this '${p.opening}' is not closed before the expression ends` },
  E158: { text: () => "'=' compares; an assignment is written ':='" },
  E159: {
    text: (p: { name: string }) => `'${p.name}' belongs to a procedure, so it cannot be initialized with \\in`,
    hint: "choose the value in the procedure's first step, using 'with'",
  },
  E160: {
    text: (p: { word: string }) => `this '${p.word}' has no 'end ${p.word}'`,
    hint: "each if, while, either and with needs its own end",
  },
  E157: {
    text: () => "the algorithm has no variables",
    hint: "declare at least one under 'variables'",
  },
} as const satisfies Catalogue;

export const plusCalDiagnostic = diagnosticsOf(plusCalCatalogue);
