import { type Catalogue, type Diagnostic, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

/** Findings about names, arguments and instances, and about the config's constants. */
export const lowerCatalogue = {
  E220: { text: (p: { name: string }) => `unknown name '${p.name}'` },
  E221: { text: (p: { name: string }) => `unknown operator '${p.name}'` },
  E222: {
    text: (p: { name: string }) => `'${p.name}' is used before it is defined`,
    hint: "move the definition up, or declare it with RECURSIVE when it refers to itself",
  },
  E223: {
    text: (p: { name: string; takes: number; given: number }) =>
      p.takes === 0
        ? `'${p.name}' takes no arguments, but is given ${p.given}`
        : `'${p.name}' takes ${count(p.takes)}, but is given ${p.given}`,
  },
  E224: {
    text: (p: { name: string }) => `'${p.name}' is defined or declared twice`,
    hint: "rename one of them; TLA+ has no shadowing",
  },
  W225: {
    kind: "advice",
    text: (p: { name: string }) => `'${p.name}' is imported from two modules; the first is used`,
  },
  E226: {
    text: (p: { name: string }) => `'${p.name}' is imported from two modules with conflicting declarations`,
  },
  E227: {
    text: (p: { parameter: string; arity: number }) =>
      `'${p.parameter}' must be an operator that takes ${count(p.arity)}, but is given an expression`,
    hint: "pass the name of an operator, or LAMBDA x : e",
  },
  E228: {
    text: (p: { given: string }) => `${p.given} is an operator where an expression is expected`,
  },
  E229: {
    text: (p: { parameter: string; arity: number; given: string }) =>
      `'${p.parameter}' must be an operator that takes ${count(p.arity)}; ${p.given} has a different signature`,
  },
  E230: {
    text: (p: { module: string; name: string }) =>
      `INSTANCE ${p.module} has no substitution for '${p.name}', and that name is not defined here`,
    hint: "add WITH name <- expression",
  },
  E231: {
    text: (p: { module: string; name: string }) => `'${p.name}' is not a CONSTANT or VARIABLE of module '${p.module}'`,
  },
  E232: { text: (p: { name: string }) => `'${p.name}' is substituted twice` },
  E233: { text: (p: { name: string }) => `'${p.name}' is declared RECURSIVE but not defined` },
  E234: { text: (p: { name: string }) => `the definition of '${p.name}' does not match its RECURSIVE declaration` },
  E235: { text: () => "'@' is used outside an EXCEPT" },
  E236: {
    text: (p: { name: string }) => `'${p.name}' is an instance of a module, not an operator`,
    hint: "name one of its operators: I!Op",
  },
  E237: { text: (p: { name: string }) => `'${p.name}' is not a module instance, so '!' cannot follow it` },
  E238: {
    text: (p: { module: string; name: string }) => `module '${p.module}' does not export '${p.name}'`,
    hint: "LOCAL definitions and declarations are not exported",
  },
  E239: { text: (p: { name: string }) => `module '${p.name}' is not in scope here` },
  E240: { text: (p: { name: string }) => `'${p.name}' is given twice in one record` },
  E241: { text: (p: { name: string }) => `'${p.name}' is a built-in operator and cannot be redefined` },
  E242: { text: (p: { selector: string; name: string }) => `'${p.name}' has no subexpression '!${p.selector}'` },
  E243: { text: (p: { number: string }) => `'${p.number}' is not a number` },
  E244: { text: (p: { name: string }) => `'${p.name}' names an ASSUME/PROVE, which is not an expression` },
  E245: {
    text: (p: { name: string; takes: number; given: number }) =>
      `the function '${p.name}' is defined with ${p.takes} bound variable${p.takes === 1 ? "" : "s"}, but is applied to ${p.given} arguments`,
  },
  E246: {
    text: (p: { name: string }) =>
      `'${p.name}' cannot be defined by INSTANCE inside LET: it depends on a higher-order operator`,
  },
  E247: { text: () => "this is nested too deeply", hint: "split it into several definitions" },
  E248: {
    text: (p: { module: string; name: string; takes: number }) =>
      `'${p.name}' of module '${p.module}' ${p.takes === 0 ? "is an expression" : `is an operator that takes ${count(p.takes)}`}, unlike the '${p.name}' here that would replace it`,
    hint: "add WITH name <- another operator",
  },
  E249: {
    text: () => "this statement cannot appear between a RECURSIVE declaration and its definitions",
    hint: "move RECURSIVE down to its definitions",
  },
  E250: { text: (p: { name: string }) => `module '${p.name}' is defined twice` },
  E251: {
    text: (p: { name: string; label: string }) =>
      `the label '${p.label}' must list the bound variable '${p.name}' as a parameter`,
    hint: "the parameters of a label are the variables bound between it and the enclosing label or definition",
  },
  E252: {
    text: (p: { name: string; label: string }) =>
      `the label '${p.label}' has a parameter '${p.name}' that is not bound between it and the enclosing label or definition`,
  },
  E253: { text: (p: { label: string }) => `the label '${p.label}' is used twice in the same scope` },
  E254: {
    text: (p: { label: string }) =>
      `the label '${p.label}' is not allowed outside a definition, or after a declaration in a nested ASSUME/PROVE`,
  },
  E255: { text: (p: { label: string }) => `the label '${p.label}' is not allowed inside an EXCEPT` },
  E256: {
    text: () => "HIDE takes the names of assumptions, theorems and steps, not expressions",
    hint: "definitions are hidden with HIDE DEF",
  },
  E257: { text: (p: { name: string }) => `'${p.name}' after DEF is not the name of a definition` },
  E258: { text: (p: { name: string }) => `module '${p.name}' is neither extended nor instantiated here` },
  E259: { text: (p: { name: string }) => `the proof step '${p.name}' states no formula, so it is not an expression` },
  E264: { text: (p: { what: string }) => `${p.what} is too large` },
  E390: {
    text: (p: { name: string; arity: number }) =>
      p.arity === 0 ? `the constant '${p.name}' has no value` : `the constant operator '${p.name}' has no definition`,
    hint: "give it one with --const name=value, or in the .cfg file: CONSTANT name = value, or CONSTANT name <- definition",
  },
  E391: { text: (p: { name: string }) => `the config replaces '${p.name}', which the specification does not declare` },
  W391: {
    kind: "advice",
    text: (p: { name: string }) => `the config gives a value to '${p.name}', which the specification does not declare`,
  },
  E392: {
    text: (p: { name: string; module: string }) =>
      `the config names module '${p.module}' for '${p.name}', and that module is not part of the specification`,
  },
  E393: {
    text: (p: { name: string; target: string }) =>
      `the config replaces '${p.name}' by '${p.target}', which is not defined`,
    hint: "define it in the root module, or extend the module that defines it",
  },
  E394: {
    text: (p: { name: string; target: string }) =>
      `the config replaces '${p.name}' by '${p.target}', which has a different signature`,
  },
  E395: {
    text: (p: { name: string }) => `the config gives '${p.name}' a value with the wrong number of arguments`,
    hint: "write Op(a, b) = value with one argument for each parameter, or Op <- Definition",
  },
  E396: { text: (p: { name: string }) => `the config gives a value to '${p.name}', which is a VARIABLE` },
  E397: {
    text: (p: { name: string }) => `the config has a circular replacement of '${p.name}'`,
  },
  E398: {
    text: (p: { name: string; level: string }) => `the config replaces the constant '${p.name}' by ${p.level}`,
    hint: "a constant can only be replaced by a constant-level expression",
  },
} as const satisfies Catalogue;

export const lowerDiagnostic = diagnosticsOf(lowerCatalogue);

/** The same finding with this advice in place of the catalogue's. */
export function withHint(diagnostic: Diagnostic, hint: string | null): Diagnostic {
  return hint === null ? diagnostic : { ...diagnostic, hint };
}

/** The same finding with a name that may be meant. */
export function withNearest(diagnostic: Diagnostic, near: string | undefined): Diagnostic {
  return near === undefined
    ? diagnostic
    : { ...diagnostic, hint: `did you mean '${near}'?`, repair: { kind: "replace", text: near } };
}

function count(n: number): string {
  return n === 1 ? "1 argument" : `${n} arguments`;
}
