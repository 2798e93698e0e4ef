import type { Definition } from "../../core/ir/ir.ts";
import type { Lowered } from "../lower/lowered.ts";
import type { ExprNode, ModuleNode } from "../syntax/tree.ts";
import { assemble } from "./assemble.ts";
import type { Config } from "./config.ts";
import { nonBooleanKind } from "./non-boolean.ts";

/** What a configuration is likely to name. */
export interface CustomaryNames {
  readonly specification: string | null;
  /** Where there is no specification. */
  readonly init: string | null;
  readonly next: string | null;
  readonly invariants: readonly string[];
}

const invariantName =
  /^(?:\w*TypeOk|\w*TypeInv(?:ariant)?|\w*Inv(?:ariant)?s?|Inv\w*|\w*Safe(?:ty)?|Mutex|MutualExclusion|\w*Consisten(?:t|cy)|Agreement)$/i;

/** Finds the behaviour and the invariants of a spec: by the theorems `Spec => []Inv` of the root module, by names that
 *  are in general use, and by levels. `silent`: a configuration that says nothing. */
export function customaryNames(lowered: Lowered, root: ModuleNode, silent: Config): CustomaryNames {
  const theorems = root.units.flatMap((unit) => (unit.kind === "theorem" ? claimOf(unit.statement.goal) : []));
  const own = lowered.names.filter((name) => !name.includes("!"));
  const isPlain = (name: string, level: Definition["level"]): boolean => {
    const definition = lowered.find(name);
    return definition?.parameters.length === 0 && definition.level === level && !definition.span.file.startsWith("<");
  };
  const isSpecification = (name: string): boolean => {
    const specification = { text: name, span: { file: silent.file, start: 0, end: 0 } };
    const { diagnostics } = isPlain(name, 3) ? assemble(lowered, { ...silent, specification }, {}) : noSpecification;
    // a constant without a value does not matter here
    return diagnostics?.every((d) => d.severity !== "error" || d.code === "E390") === true;
  };
  const specifications = ["Spec", ...theorems.map((t) => t.specification), ...own.filter((n) => /spec/i.test(n))];
  const specification = specifications.find(isSpecification) ?? null;
  const named = (level: 1 | 2, ...patterns: readonly RegExp[]): string | null =>
    patterns.map((p) => own.find((name) => p.test(name) && isPlain(name, level))).find((n) => n !== undefined) ?? null;
  const isInvariant = (name: string): boolean => {
    const definition = lowered.find(name);
    return isPlain(name, 1) && definition !== null && nonBooleanKind(lowered.program, definition.body) === null;
  };
  const claimed = new Set(theorems.flatMap((t) => t.invariants));
  return {
    specification,
    init: specification === null ? named(1, /^Init$/, /^Init|Init$/) : null,
    next: specification === null ? named(2, /^Next$/, /^Next|Next$/) : null,
    invariants: own.filter((name) => (claimed.has(name) || invariantName.test(name)) && isInvariant(name)),
  };
}

const noSpecification = { diagnostics: null };

interface Claim {
  readonly specification: string;
  readonly invariants: readonly string[];
}

/** `Spec => []Inv`, `Spec => [](Inv1 /\ Inv2)`. */
function claimOf(goal: ExprNode): readonly Claim[] {
  if (goal.kind !== "operator-application" || goal.operator.text !== "=>") return [];
  const [left, right] = goal.arguments;
  const [specification] = namesIn(left);
  return specification === undefined ? [] : [{ specification, invariants: alwaysIn(right) }];
}

function alwaysIn(e: ExprNode): readonly string[] {
  if (e.kind === "junction" && e.operator === "and") return e.items.flatMap(alwaysIn);
  return e.kind === "operator-application" && e.operator.text === "[]" ? namesIn(e.arguments[0]) : [];
}

function namesIn(e: ExprNode): readonly string[] {
  if (e.kind === "junction" && e.operator === "and") return e.items.flatMap(namesIn);
  return e.kind === "name" && e.path.length === 1 && e.path[0].arguments.length === 0 ? [e.path[0].name.text] : [];
}
