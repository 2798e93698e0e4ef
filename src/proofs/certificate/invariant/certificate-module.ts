import { certificatePrinter } from "./certificate-printer.ts";
import { call, variable } from "../../../core/ir/build.ts";
import type { Expr, NamedExpr, Program, VariableId } from "../../../core/ir/ir.ts";
import type { Shape } from "../../../../encodings/finite-domains/shape.ts";
import type { TransitionSystem } from "../../../../encodings/finite-domains/transition-system.ts";
import type { ModelValue } from "../../../core/value/value.ts";
import { certificateHead } from "./certificate-head.ts";
import type { Cube } from "../../../../encodings/finite-domains/cube.ts";
import { functionDomains } from "./function-domains.ts";
import { extendsList, moduleText } from "./module-text.ts";
import { NameSupply } from "../../../frontend/print/name-supply.ts";
import { namedValues } from "./named-values.ts";
import { shapeConjuncts } from "./shape-conjuncts.ts";
import { printedNames, type Vocabulary } from "../../../frontend/print/vocabulary.ts";
import type { Restriction } from "../../../semantics/verdict/verdict.ts";

/** An inductive invariant as TLA+ text over the spec's own variables. */
export interface Certificate {
  /** Name of the module and of its invariant. */
  readonly module: string;
  readonly invariant: string;
  readonly text: string;
  /** Constants that the module adds, with the model values that they stand for. */
  readonly constants: readonly { readonly name: string; readonly value: ModelValue }[];
  /** Number of conjuncts beyond the shape of the variables. */
  readonly clauses: number;
  /** How many states in a row have to satisfy it for the next one to: k of k-induction. */
  readonly length: number;
  /** What TLC can check in place of the invariant, which need not hold in states that an ACTION_CONSTRAINT leads no
   *  further from; null: the invariant itself. */
  readonly property: string | null;
  /** The configuration of the module. It is empty until the command, which knows the model, has written it. */
  readonly config: string;
}

/** What a certificate says of itself where it is not about the invariants of the spec. */
export interface CertificateSubject {
  /** A name for the module, if that is not taken. */
  readonly module: string;
  /** Lines of the head comment. */
  readonly head: readonly string[];
}

/** What every certificate is written from. */
export interface CertificateFrame {
  readonly program: Program;
  /** Those of the spec. */
  readonly variables: Program["variables"];
  /** Lines of definitions for invariants that the spec does not define. */
  readonly definitions: readonly string[];
  /** Names that are taken in the root module. */
  readonly taken: ReadonlySet<string>;
  /** What the invariant implies, for the head comment. */
  readonly properties: readonly string[];
  readonly within: readonly Restriction[];
  readonly about?: CertificateSubject | undefined;
  readonly length: number;
}

/** What the certificate of a transition system is written from. Its program has variables for all that clauses speak of;
 *  those that are not the spec's are defined. */
export interface CertificateContent extends CertificateFrame {
  readonly system: TransitionSystem;
  /** Variables that the system holds still; all that is known of them is the set that they stay in. */
  readonly counters: ReadonlyMap<VariableId, "Nat" | "Int">;
  /** Conjuncts that the clauses rely on. */
  readonly lemmas: readonly Expr[];
  /** Cubes without a reachable state, for the shapes. */
  readonly excluded: readonly Cube[];
  /** Definitions for clauses to name: those that none does are left out. */
  readonly named: readonly NamedExpr[];
  /** Null: there is no certificate. */
  readonly conjuncts: (words: Vocabulary, supply: NameSupply) => Conjuncts | null;
}

export interface Conjuncts {
  /** The shapes of the variables: those of the system, or some that cover all reachable states. */
  readonly shapes: readonly Shape[];
  /** The conjuncts beyond the shapes. A string is the name of a definition. */
  readonly clauses: readonly (Expr | string)[];
}

/** Names that a certificate defines. */
interface CertificateNames {
  readonly module: string;
  readonly invariant: string;
  readonly property: string | null;
}

function certificateNames({ about, program, within }: CertificateFrame, supply: NameSupply): CertificateNames {
  return {
    module: supply.global(about?.module ?? `${program.name}_proof`),
    invariant: supply.global("InductiveInvariant"),
    property: within.some((r) => r.kind === "ACTION_CONSTRAINT") ? supply.global("InductiveProperty") : null,
  };
}

/** The module of an inductive invariant: it extends the spec, and defines the shape of the variables and the
 *  invariant. */
export function certificateModule(content: CertificateContent): Certificate | null {
  const { program, variables, system, taken } = content;
  const supply = new NameSupply(taken);
  const own = certificateNames(content, supply);
  const shapeName = supply.global("Shape");
  const { names, made } = namedValues(program, supply);
  const conjuncts = content.conjuncts({ program, names }, supply);
  if (conjuncts === null) return null;
  const { shapes, clauses } = conjuncts;
  const shown = { ...system, shapes };
  const shapeNames = { program, names, supply, scope: [], domains: functionDomains(shown, content.excluded) };
  const shape = variables.flatMap((v) => {
    const numbers = content.counters.get(v.id);
    return numbers === undefined ? shapeConjuncts(shown, v.id, shapeNames) : [call("\\in", variable(v), call(numbers))];
  });
  const { print, modules } = certificatePrinter(program, {
    nameOf: printedNames(shapeNames),
    mayBind: (name) => supply.mayBind(name),
  });
  const texts = clauses.map((c) => (typeof c === "string" ? `  /\\ ${c}` : print(c)));
  const body = [
    `${shapeName} ==${shape.length === 0 ? " TRUE" : ""}`,
    ...shape.map((c) => print(c)),
    "",
    `${own.invariant} ==`,
    `  /\\ ${shapeName}`,
    ...content.lemmas.map((lemma) => print(lemma)),
    ...texts.sort((a, b) => a.split("\n").length - b.split("\n").length),
  ].join("\n");
  const isNamed = ({ name }: { readonly name: string }): boolean => new RegExp(`\\b${name}\\b`).test(body);
  const constants = made().filter(isNamed); // names are also asked for while clauses are compared
  const named = content.named.filter(isNamed).flatMap(({ name, expr }) => [`${name} ==`, print(expr, "  ")]);
  const frame = { ...content, definitions: [...content.definitions, ...named] };
  return { ...written(frame, own, constants, body, modules), clauses: clauses.length, config: "" };
}

/** The module of an inductive invariant that consists of these conjuncts. Values get the names that the spec has for them. */
export function statedCertificate(frame: CertificateFrame, conjuncts: readonly Expr[]): Certificate {
  const supply = new NameSupply(frame.taken);
  const own = certificateNames(frame, supply);
  const { names, made } = namedValues(frame.program, supply);
  const { print, modules } = certificatePrinter(frame.program, {
    nameOf: names,
    mayBind: (name) => supply.mayBind(name),
  });
  const body = [`${own.invariant} ==`, ...conjuncts.map((conjunct) => print(conjunct))].join("\n");
  return { ...written(frame, own, made(), body, modules), clauses: conjuncts.length, config: "" };
}

function written(
  frame: CertificateFrame,
  own: CertificateNames,
  constants: Certificate["constants"],
  body: string,
  modules: ReadonlySet<string>,
): Omit<Certificate, "clauses" | "config"> {
  const { program, length, within, properties, definitions } = frame;
  const { module, invariant, property } = own;
  const lines = [
    ...(frame.about?.head ?? certificateHead({ spec: program.name, length, within, properties })),
    `EXTENDS ${extendsList([program.name, ...modules])}`,
    ...(constants.length === 0 ? [] : ["", `CONSTANTS ${constants.map((c) => c.name).join(", ")}`]),
    "",
    ...(definitions.length === 0 ? [] : [...definitions, ""]),
    body,
    ...(property === null ? [] : propertyLines(property, invariant, frame)),
  ];
  return { module, invariant, text: moduleText(module, lines), constants, length, property };
}

/** The invariant as a property of steps: TLC checks an INVARIANT also where ACTION_CONSTRAINT lets no step go on
 *  from. */
function propertyLines(
  name: string,
  invariantName: string,
  { variables, within }: CertificateFrame,
): readonly string[] {
  // CONSTRAINT comes first, and may guard an ACTION_CONSTRAINT that is undefined without it
  const allowed = within.map((r) => (r.kind === "CONSTRAINT" ? `${r.name}'` : r.name)).join(" /\\ ");
  return [
    "",
    `${name} ==`,
    `  /\\ ${invariantName}`,
    `  /\\ [][${allowed} => ${invariantName}']_<<${variables.map((v) => v.name).join(", ")}>>`,
  ];
}
