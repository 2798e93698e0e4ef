import { type Catalogue, diagnosticsOf } from "../../core/diagnostic/diagnostic.ts";

const meant = (candidates: readonly string[]): string =>
  candidates.length === 0 ? "" : `; did you mean ${candidates.map((name) => `'${name}'`).join(" or ")}?`;

const best = ({ near }: { readonly near: readonly string[] }): string | null => near[0] ?? null;

/** What a configuration can get wrong. E301 to E318: its text; from E319: how it fits the spec. */
export const catalogue = {
  E301: {
    text: (p: { text: string; near: readonly string[] }) =>
      `expected a section of the configuration, but found '${p.text}'${meant(p.near)}`,
    repair: best,
    hint: "sections are CONSTANTS, INIT, NEXT, SPECIFICATION, INVARIANTS, PROPERTIES, CONSTRAINTS, ACTION_CONSTRAINTS, SYMMETRY, VIEW, ALIAS, CHECK_DEADLOCK and POSTCONDITIONS",
  },
  E302: { text: (p: { section: string }) => `the section ${p.section} is given twice`, hint: "keep one of the two" },
  E303: { text: (p: { section: string; found: string }) => `expected a name after ${p.section}, but found ${p.found}` },
  E304: {
    text: (p: { name: string; found: string }) =>
      `expected '=' or '<-' after the constant '${p.name}', but found ${p.found}`,
    hint: "write 'C = value', or 'C <- Definition'",
  },
  E305: {
    text: (p: { after: string; found: string }) => `expected a value after '${p.after}', but found ${p.found}`,
    hint: "a value is a number, a range 1..3, a string, TRUE, FALSE, a name (a model value), or a set {...} of values",
  },
  E306: { text: (p: { found: string }) => `expected ',' or '}' in this set, but found ${p.found}` },
  E307: { text: (p: { found: string }) => `expected ']' after the module's name, but found ${p.found}` },
  E308: { text: (p: { found: string }) => `expected ',' or ')' in this list of arguments, but found ${p.found}` },
  E309: { text: (p: { found: string }) => `CHECK_DEADLOCK takes TRUE or FALSE, but found ${p.found}` },
  E311: {
    text: (p: { what: string }) => `a configuration cannot contain a ${p.what}`,
    hint: "define the value in a module and write 'C <- Definition'",
  },
  E312: { text: (p: { character: string }) => `unexpected character '${p.character}'` },
  E313: { text: (p: { what: string }) => `unterminated ${p.what}` },
  E314: {
    text: (p: { section: string }) => `the names of ${p.section} are separated by spaces, not commas`,
    hint: "remove the comma",
    repair: () => " ",
  },
  E315: {
    text: () => "SPECIFICATION cannot be combined with INIT or NEXT",
    hint: "keep SPECIFICATION, or keep INIT and NEXT",
  },
  W306: {
    kind: "advice",
    text: (p: { name: string }) => `the constant '${p.name}' is given twice; the last value is used`,
    hint: "keep one of the two",
  },
  E317: { text: (p: { after: string; found: string }) => `expected a name after '${p.after}', but found ${p.found}` },
  E318: {
    text: (p: { name: string }) => `the file has no section '---- CONFIG ${p.name} ----'`,
    hint: "give a .cfg file, or a .tla file that contains such a section",
  },

  E340: {
    text: () => "these sets are nested too deeply",
    hint: "define the value in a module and write 'C <- Definition'",
  },
  E341: {
    text: (p: { what: string; close: string; found: string }) =>
      `expected another element of this ${p.what} or '${p.close}', but found ${p.found}`,
  },
  E342: {
    text: (p: { section: string }) => `${p.section} takes the name of a definition, not an expression`,
    hint: "define the expression in the spec, and name that definition here",
  },
  E343: {
    text: (p: { marker: string }) => `'${p.marker}' does not start a comment in a configuration`,
    repair: () => "\\*",
    hint: "write \\* before a comment, or enclose it in (* and *)",
  },
  E319: {
    text: (p: { role: string; name: string }) => `the ${p.role} '${p.name}' is a variable`,
    hint: "define an operator equal to this variable, and name the operator here",
  },
  E320: {
    text: (p: { role: string; name: string; near: readonly string[] }) =>
      `the ${p.role} '${p.name}' is not defined in the spec${meant(p.near)}`,
    repair: best,
  },
  E321: {
    text: (p: { role: string; name: string; count: number }) =>
      `the ${p.role} '${p.name}' takes ${p.count} argument${p.count === 1 ? "" : "s"}, but must take none`,
    hint: "wrap it in an operator without parameters",
  },
  E322: {
    text: (p: { role: string; name: string; kind: string }) => `the ${p.role} '${p.name}' is ${p.kind}, not a formula`,
  },
  E323: {
    text: (p: { role: string; name: string; level: string }) =>
      `the ${p.role} '${p.name}' must be a state-level expression, but it is ${p.level}`,
    hint: "primes, UNCHANGED and temporal operators are not allowed here; check an action property [][A]_vars or a temporal property with PROPERTY or --temporal",
  },
  E324: {
    text: (p: { role: string; name: string }) =>
      `the ${p.role} '${p.name}' must be an action, but it contains a temporal operator`,
  },
  E325: {
    text: (p: { name: string; form: string }) => `the property '${p.name}' is ${p.form}, not a temporal formula`,
    hint: "write [][A]_vars to say that every step is an A step",
  },
  E344: {
    text: () => "this string has a character that is not valid UTF-8",
    hint: "save the file in UTF-8",
  },
  E345: {
    text: (p: { name: string }) =>
      `the theorem '${p.name}' can be checked only as a property, and only if it is Spec => P for the configured SPECIFICATION`,
    hint: "a theorem is about all behaviours; to check a formula on those of the model, write it as a definition",
  },
  E326: {
    text: (p: { name: string }) => `the specification '${p.name}' has more than one next-state relation`,
    hint: "a specification has one conjunct of the form [][Next]_vars",
  },
  E327: {
    text: () => "the specification hides variables with \\EE or \\AA, which cannot be checked",
    hint: "use the formula inside the quantifier",
  },
  E328: {
    text: () => "this conjunct of the specification is an action outside [][...]_vars",
    hint: "an initial predicate cannot contain primes; an action belongs in [][Next]_vars",
  },
  E329: {
    text: () => "a specification cannot have a conjunct '[]P' where P is a state predicate",
    hint: "put P under INVARIANT to check it, or under CONSTRAINT to restrict the search",
  },
  E330: {
    text: (p: { name: string }) => `the specification '${p.name}' has no initial predicate`,
    hint: "a specification is Init /\\ [][Next]_vars, optionally with fairness conditions",
  },
  E331: {
    text: (p: { name: string }) => `the specification '${p.name}' has no next-state relation`,
    hint: "a specification is Init /\\ [][Next]_vars, optionally with fairness conditions",
  },
  E332: {
    text: () => "the model has no initial predicate",
    hint: "give INIT and NEXT, or SPECIFICATION, in the configuration, or --init and --next on the command line",
  },
  E333: {
    text: () => "the model has properties to check, but no next-state relation",
    hint: "give NEXT, or SPECIFICATION, in the configuration, or --next on the command line",
  },
  E334: { text: (p: { role: string; name: string }) => `the ${p.role} '${p.name}' has the value FALSE` },
  E335: {
    text: () => "this conjunct of the specification quantifies over next-state relations",
    hint: "move the quantifier inside: [][\\A x \\in S : A(x)]_vars",
  },
  E336: { text: (p: { name: string }) => `the ${p.name} must not depend on the state` },

  W301: {
    kind: "advice",
    text: (p: { names: readonly string[] }) =>
      `the subscript of the next-state relation omits the variable${p.names.length === 1 ? "" : "s"} ${p.names.join(", ")}`,
    hint: "list every variable, or stuttering steps may change the omitted ones",
  },
  W302: {
    kind: "advice",
    text: (p: { name: string }) =>
      `the property '${p.name}' is a state predicate: it is checked in initial states only`,
    hint: "write []P, or put P under INVARIANT, to check it in every state",
  },
  W303: {
    kind: "advice",
    text: (p: { name: string }) => `the invariant '${p.name}' mentions no variable`,
    hint: "it is the same in every state, unless it depends on TLCGet",
  },
  W304: {
    kind: "housekeeping",
    text: (p: { section: string; name: string }) => `${p.section} '${p.name}' is not checked`,
    hint: "it depends on the whole state space, or on the timing of a TLC run",
  },
  W305: {
    kind: "housekeeping",
    text: (p: { section: string }) => `${p.section} is ignored: it only affects TLC's simulation mode`,
  },
  W337: {
    kind: "advice",
    text: (p: { name: string }) => `this value is ignored, because '${p.name}' is also replaced with '<-'`,
    hint: "keep one of the two",
  },
  W338: {
    kind: "advice",
    text: (p: { name: string }) =>
      `--init and --next replace the specification '${p.name}', so temporal properties are checked without fairness`,
    hint: "define a specification with that initial predicate or next-state relation, and name it under SPECIFICATION",
  },
  W339: {
    kind: "advice",
    text: (p: { name: string; module: string }) =>
      `this override of '${p.name}' has no effect inside the INSTANCE of ${p.module}, as in TLC`,
    hint: "name the module: Op <- [Module] MyOp",
  },
  W340: {
    kind: "advice",
    text: (p: { name: string }) => `this replacement has no effect: nothing that is checked uses '${p.name}'`,
  },
  W341: {
    kind: "advice",
    text: (p: { module: string }) => `this ASSUME of ${p.module} is false in an INSTANCE`,
    hint: "as in TLC, this does not stop the run; check the values that the INSTANCE substitutes",
  },
  W307: {
    kind: "advice",
    text: (p: { what: string }) => `TLC does not accept a ${p.what} here`,
    hint: "to use this configuration with TLC as well, define the value in a module (D == -1) and write 'C <- D'",
  },
  W308: {
    kind: "advice",
    text: (p: { action: string | null; names: readonly string[] }) =>
      `${p.action === null ? "this branch of the next-state relation" : `'${p.action}'`} leaves ${p.names.map((name) => `'${name}'`).join(", ")} unassigned`,
    hint: "give every variable a next value: x' = e, x' \\in S, or UNCHANGED x",
  },
  W309: {
    kind: "advice",
    text: (p: { name: string }) => `'${p.name}' is changed here and UNCHANGED in the same conjunction`,
    hint: "the action is enabled only when the new value equals the old one",
  },
  W310: {
    kind: "advice",
    text: (p: { checkDeadlock: boolean; names: readonly string[] }) =>
      `no invariant or property is configured: only ${p.checkDeadlock ? "deadlocks and " : ""}evaluation errors are reported${p.names.length === 0 ? "" : `; the spec defines ${p.names.join(", ")}`}`,
    hint: "name invariants with --inv, or under INVARIANT in the configuration",
  },
  W311: {
    kind: "advice",
    text: (p: { name: string }) =>
      `nothing was checked: ${p.name} has no variables, no behaviour spec and no assumptions`,
    hint: "define Init and Next, or write ASSUME before a formula to check",
  },
  E346: { text: (p: { what: string }) => `${p.what} is too large` },
  E350: { text: (p: { reason: string }) => `cannot read this Toolbox model: ${p.reason}` },
  W350: {
    kind: "housekeeping",
    text: (p: { setting: string }) => `a setting of this Toolbox model is ignored: ${p.setting}`,
  },
  N301: {
    text: (p: { section: string; name: string }) =>
      `${p.section} '${p.name}' applies to the explicit search, as in TLC; symbolic engines and liveness checks compare whole states`,
  },
  N302: {
    text: (p: { init: string; next: string }) => `no INIT and NEXT are given: using '${p.init}' and '${p.next}'`,
  },
  N303: {
    text: (p: { name: string }) => `no SPECIFICATION is given: using '${p.name}'`,
  },
} as const satisfies Catalogue;

export const configDiagnostic = diagnosticsOf(catalogue);
