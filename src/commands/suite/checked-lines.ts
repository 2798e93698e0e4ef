// `talus test` records what each model checks, as the list `checked` in `talus.json`. A later run compares the lists,
// so that removing an invariant or shrinking a constant fails the test. The lines are stored, so their text must not
// change.
import type { Span } from "../../base/span.ts";
import type { Config } from "../../frontend/config/config.ts";
import { constantValues } from "../../semantics/problem/constant-values.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Name } from "../../frontend/syntax/tree.ts";
import { printValue, type Value } from "../../core/value/index.ts";
import { stableHash } from "../../core/value/stable-hash.ts";
import type { Obligation } from "../../semantics/verdict/obligation.ts";
import { deadlockLine } from "./found.ts";
import { constantTruth } from "./constant-truth.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import type { Definition, Expr, Problem } from "../../core/ir/ir.ts";
import { evaluatedParts, reachable } from "../../core/ir/reachable.ts";

/** One entry of a model's `checked` list, in configuration syntax, with its location. */
export interface CheckedLine {
  readonly text: string;
  readonly span: Span | null;
}

/** Longest value that is written in full, in characters. */
const maxValueLength = 200;

/** Lists a model's configuration in a canonical order: behaviour, constants, restrictions of the search, then checks,
 *  each sorted by name. A constant that a definition replaces is shown with that definition's value. An invariant or
 *  property that cannot be violated is marked "(always TRUE)". */
export function checkedLines({ config, lowered, request }: Model): readonly CheckedLine[] {
  if (lowered === null) return [];
  const valueOf = valuesIn(lowered);
  const truthOf = constantTruth(lowered.program);
  const isTrue = (name: string): boolean => {
    const definition = lowered.find(name);
    return definition?.parameters.length === 0 && truthOf(definition.body) === true;
  };
  const list = (section: string, names: readonly (Name | null | undefined)[]): readonly CheckedLine[] =>
    names.flatMap((name) => (name == null ? [] : [{ text: `${section} ${name.text}`, span: name.span }])).sort(byText);
  const required = (section: string, names: readonly Name[] = []): readonly CheckedLine[] =>
    list(
      section,
      names.map(({ text, span }) => ({ text: isTrue(text) ? `${text} (always TRUE)` : text, span })),
    );
  const checksDeadlock = request.deadlock ?? config?.checkDeadlock ?? true;
  return [
    ...list("SPECIFICATION", [config?.specification]),
    ...list("INIT", [config?.init]),
    ...list("NEXT", [config?.next]),
    ...(config === null ? [] : constantLines(config, valueOf)),
    ...list("CONSTRAINT", config?.constraints ?? []),
    ...list("ACTION_CONSTRAINT", config?.actionConstraints ?? []),
    ...list("VIEW", [config?.view]),
    ...list("SYMMETRY", [config?.symmetry]),
    ...required("INVARIANT", config?.invariants),
    ...required("PROPERTY", config?.properties),
    ...required("POSTCONDITION", config?.postconditions),
    ...required("_POSSIBLE", config?.possible),
    ...(checksDeadlock ? [{ text: deadlockLine, span: null }] : []),
  ];
}

/** Returns the lines whose checks a run has neither refuted nor proved. `property` is the violated one. */
export function uncheckedLines(
  lines: readonly CheckedLine[],
  checks: readonly Obligation[],
  property: string | null,
): readonly string[] {
  const isUnchecked = (line: string): boolean => {
    const [, name = null] = /^(?:INVARIANT|PROPERTY|POSTCONDITION|_POSSIBLE) (\S+)$/.exec(line) ?? [];
    if (name === null ? line !== deadlockLine : name === property) return false;
    const own = checks.filter((check) => (name === null ? check.kind === "deadlock" : check.name === name));
    const statuses = own.map(({ result }) => result.status);
    return !statuses.includes("violated") && (own.length === 0 || statuses.some((status) => status !== "proved"));
  };
  return lines.map(({ text }) => text).filter(isUnchecked);
}

/** Returns a function that evaluates a constant definition by name; null if it has parameters or is not constant. */
function valuesIn({ program, find }: Lowered): (name: string) => Value | null {
  const valueOf = constantValues(program);
  return (name) => {
    const definition = find(name);
    return definition === null || definition.parameters.length > 0 ? null : valueOf(definition.body);
  };
}

function constantLines(
  { constants, replacements }: Config,
  valueOf: (name: string) => Value | null,
): readonly CheckedLine[] {
  const moduleSuffix = (module: Name | null): string => (module === null ? "" : ` of ${module.text}`);
  return [
    ...constants.map(({ name, module, arguments: args, value, span }) => {
      const applied = args === null ? "" : `(${args.map(printValue).join(", ")})`;
      return { text: `CONSTANT ${name.text}${applied}${moduleSuffix(module)} = ${shortText(value)}`, span };
    }),
    ...replacements.map(({ name, module, target, span }) => {
      const value = valueOf(target.text);
      const valueNote = value === null ? "" : `, which is ${shortText(value)}`;
      return { text: `CONSTANT ${name.text}${moduleSuffix(module)} <- ${target.text}${valueNote}`, span };
    }),
  ].sort(byText);
}

function byText(a: CheckedLine, b: CheckedLine): number {
  if (a.text === b.text) return 0;
  return a.text < b.text ? -1 : 1;
}

/** Prints a value. A long one is truncated, and followed by its hash so that a change still shows. */
function shortText(value: Value): string {
  const text = printValue(value);
  if (text.length <= maxValueLength) return text;
  const hash = (stableHash(value) >>> 0).toString(16); // unsigned
  return `${text.slice(0, maxValueLength)}... (${hash})`;
}

/** Matches a run of TLA+ comments and white space. */
const commentsAndSpace = /(?:\\\*.*|\(\*[^]*?\*\)|\s)+/g;

/** Describes the definitions that bound a model, so that `talus test` notices when a model has been made smaller. It
 *  returns sorted lines `Name == ...`: the value of each constant definition that Init, Next or a constraint uses, and
 *  the text of the other definitions that the constraints use. The configuration's constants are left to
 *  `checkedLines`. */
export function boundLines({ config, sources, texts }: Model, problem: Problem): readonly string[] {
  const { program, init, next } = problem;
  const valueOf = constantValues(program);
  const configured = [...(config?.constants ?? []), ...(config?.replacements ?? [])].map(({ name }) => name.text);
  const usedBy = (roots: readonly (Expr | null)[]): readonly Definition[] => {
    const parts = new Set(
      roots.flatMap((root) => (root === null ? [] : [...reachable(root, (e) => evaluatedParts(e, program))])),
    );
    // Standard modules are not among `texts`; they change with Talus, not with the model.
    return program.definitions.filter(
      ({ name, body, span }) => parts.has(body) && texts.get(span.file) != null && !configured.includes(name),
    );
  };
  const constraintDefinitions = usedBy(checksOf(problem, "restriction").map(({ expr }) => expr));
  const lines = [...usedBy([init, next]), ...constraintDefinitions].flatMap((definition) => {
    const { name, body } = definition;
    const value = valueOf(body);
    if (value !== null) return [`${name} == ${shortText(value)}`];
    if (!constraintDefinitions.includes(definition)) return [];
    const text = sources.get(body.span.file)?.slice(body.span.start, body.span.end) ?? "";
    return [`${name} == ${text.replace(commentsAndSpace, " ")}`];
  });
  return [...new Set(lines)].sort();
}
