import { diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** Everything that can go wrong while an expression is evaluated, in the order and at the places where TLC finds it.
 *  Values are given as text. */
export const evaluationCatalogue = {
  E501: {
    text: (p: { function: string; argument: string }) =>
      `the function ${p.function} is applied to ${p.argument}, which is not in its domain`,
  },
  E502: {
    text: (p: { value: string; argument: string }) =>
      `${p.value} is applied to ${p.argument}, but it is not a function`,
  },
  E503: { text: (p: { record: string; field: string }) => `the record ${p.record} has no field '${p.field}'` },
  E504: { text: (p: { operator: string }) => `${p.operator} of the empty sequence` },
  E505: {
    text: (p: { sequence: string; from: string; to: string }) =>
      `SubSeq(${p.sequence}, ${p.from}, ${p.to}) is out of bounds`,
  },
  E506: { text: (p: { set: string }) => `CHOOSE finds no element of ${p.set} that satisfies its condition` },
  E507: { text: () => "no arm of this CASE applies, and it has no OTHER" },
  E508: {
    text: (p: { left: string; right: string }) =>
      `${p.left} and ${p.right} cannot be compared: they are values of different kinds`,
    hint: "only a model value may be compared with values of any kind",
  },
  E509: {
    text: (p: { left: string; right: string }) => `the typed model value ${p.left} cannot be compared with ${p.right}`,
    hint: "a typed model value may be compared with model values of its own type only",
  },
  E510: { text: (p: { operator: string; value: string }) => `${p.operator} needs a Boolean, not ${p.value}` },
  E511: { text: (p: { operator: string; value: string }) => `${p.operator} needs a set, not ${p.value}` },
  E512: { text: (p: { operator: string; value: string }) => `${p.operator} needs an integer, not ${p.value}` },
  E513: { text: (p: { operator: string; value: string }) => `${p.operator} needs a sequence, not ${p.value}` },
  E514: {
    text: (p: { set: string }) => `the elements of ${p.set} cannot be enumerated, because it is infinite`,
    hint: "bound the set, or replace the operator in the config",
  },
  E515: { text: (p: { operator: string }) => `${p.operator} by zero` },
  E516: { text: (p: { message: string }) => `Assert failed: ${p.message}` },
  E517: {
    limit: true,
    text: (p: { set: string; size: string; limit: number }) =>
      `the set ${p.set} has ${p.size} elements; at most ${p.limit} are enumerated`,
  },
  E518: {
    limit: true,
    text: (p: { where: string }) => `the recursion is too deep${p.where}`,
    hint: "does every recursive operator or function reach a base case?",
  },
  E519: {
    text: (p: { variable: string }) => `${p.variable} is used before it has a value`,
    hint: "conjuncts are evaluated from left to right: assign the variable first",
  },
  E520: {
    text: (p: { variables: string; action: string; count: number }) => `${p.action} leaves ${p.variables} unassigned`,
    hint: "write x = e in Init, and x' = e or UNCHANGED x in an action",
  },
  E521: {
    text: (p: { operator: string; argument: string; wanted: string }) =>
      `${p.operator} needs ${p.wanted}, not ${p.argument}`,
  },
  E522: {
    text: (p: { construct: string }) => `${p.construct} is unbounded and cannot be evaluated`,
    hint: "bound the variable with a set",
  },
  E523: { text: (p: { operator: string }) => `${p.operator} is temporal and cannot be evaluated in a state` },
  E524: {
    text: (p: { pattern: string; value: string }) => `the element ${p.value} does not match the pattern ${p.pattern}`,
  },
  E525: {
    text: (p: { value: string; set: string }) =>
      `whether ${p.value} is an element of ${p.set} cannot be decided: it is a value of another kind`,
  },
  E526: { text: (p: { operator: string; value: string }) => `${p.operator} needs a finite set, not ${p.value}` },
  E527: {
    text: (p: { argument: string }) => `TLCGet(${p.argument}) has no value`,
    hint: "give the register a value first, with TLCSet",
  },
  E528: {
    text: (p: { function: string }) => `the function ${p.function} has an infinite domain and cannot be enumerated`,
    hint: "apply it to arguments, or give it a finite domain",
  },
  E529: { text: (p: { operator: string; value: string }) => `${p.operator} needs a function, not ${p.value}` },
  E530: {
    text: (p: { left: string; right: string }) => `${p.left} / ${p.right} is not an integer`,
    hint: "\\div divides integers",
  },
  E531: { text: (p: { set: string }) => `no element can be chosen at random from the empty set ${p.set}` },
  E532: { limit: true, text: (p: { construct: string }) => `${p.construct} cannot be evaluated here` },
  E533: {
    limit: true,
    text: (p: { variable: string }) => `${p.variable} cannot be evaluated here: there is no next state`,
  },
  E534: {
    text: (p: { name: string }) =>
      /^assumption \d+$/.test(p.name) ? `${p.name} is false` : `the assumption ${p.name} is false`,
    hint: "the constants of the config do not satisfy it",
  },
  E535: {
    text: (p: { name: string }) => `the postcondition ${p.name} is false`,
    hint: "it is evaluated after all states have been found",
  },
  E536: {
    text: (p: { operator: string; reason: string }) => `${p.operator} failed: ${p.reason}`,
    hint: "check the arguments of this library operator, and any file that it reads or writes",
  },
  E537: {
    limit: true,
    text: (p: { variable: string }) =>
      `the action does not mention ${p.variable}, but its subscript does; this is not supported here`,
    hint: "give it a next value in the action, or leave it out of the subscript",
  },
  E538: {
    text: (p: { name: string; what: string; isAction?: boolean }) =>
      p.isAction === true
        ? `no reachable step takes the action ${p.name}`
        : `no reachable ${p.what} makes ${p.name} true`,
    hint: "_POSSIBLE in the config requires one that does",
  },
  E539: { limit: true, text: (p: { what: string; limit: string }) => `${p.what} of more than ${p.limit} is too large` },
  E541: {
    limit: true,
    text: (p: { name: string }) => `TLCGet(${p.name}) is not available here`,
    hint: "talus explore provides TLC's search statistics and registers",
  },
  E542: { limit: true, text: () => "the time limit was reached during this evaluation" },
  E543: { limit: true, text: () => "this evaluation was interrupted" },
  W501: {
    kind: "advice",
    text: (p: { function: string; argument: string }) =>
      `EXCEPT has no effect, because ${p.argument} is not in the domain of ${p.function}`,
  },
} as const;

export const evaluationDiagnostic = diagnosticsOf(evaluationCatalogue);
