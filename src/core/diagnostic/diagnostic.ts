import { abbreviate } from "../../base/abbreviate.ts";
import type { Span } from "../../base/span.ts";

export type Severity = "error" | "warning" | "note";

/** A change that certainly repairs a mistake: another text at the place of the finding, or a module to extend. */
export type Repair =
  { readonly kind: "replace"; readonly text: string } | { readonly kind: "extend"; readonly module: string };

/** One finding about the user's input: a code of a catalogue, the finished text, where, and what to do.
 *  `related` names further places (the first definition of a name, the INSTANCE that an operator came through). */
export interface Diagnostic {
  readonly code: string;
  readonly severity: Severity;
  readonly message: string;
  readonly hint?: string;
  readonly repair?: Repair;
  /** It says what Talus cannot do, and nothing about the input: a verdict that rests on it is `unknown`. */
  readonly limit?: true;
  readonly span: Span;
  readonly related?: readonly { readonly message: string; readonly span: Span }[];
}

/** A warning is "advice" about the model as written, or "housekeeping" about the run, its options and its files. No
 *  kind says that the verdict may be wrong: such a doubt belongs in the evidence, where it prevents a success. */
export type WarningKind = "advice" | "housekeeping";

/** An entry of a catalogue: the text as a function of its parameters, and a hint where one helps. */
export interface CatalogueEntry {
  readonly kind?: WarningKind;
  // The parameter type of each entry is fixed by the entry itself; a catalogue only has to be callable.
  readonly text: (parameters: never) => string;
  readonly hint?: string;
  /** The text that is right at the place of the finding; null where that is not certain. */
  readonly repair?: (parameters: never) => string | null;
  readonly limit?: true;
}

/** The entries by their codes. Each warning has a kind. */
export type Catalogue = Readonly<
  Record<string, CatalogueEntry> & Record<`W${string}`, CatalogueEntry & { readonly kind: WarningKind }>
>;

type Parameters_<E extends CatalogueEntry> = E["text"] extends (parameters: infer P) => string ? P : never;

/** Returns the severity that the letter of a code stands for. */
export const severityOf = (code: string): Severity =>
  code[0] === "W" ? "warning" : code[0] === "N" ? "note" : "error";

/** Makes the function that builds diagnostics from one catalogue; the code fixes the type of the parameters.
 *  Code ranges: E1xx syntax, E2xx module and lower, E3xx config, E4xx levels, E5xx evaluation, E6xx limits and
 *  unsupported, E7xx command line and files; W for warnings, N for notes. Codes are never reused. */
export function diagnosticsOf<C extends Catalogue>(catalogue: C) {
  return <Code extends keyof C & string>(
    code: Code,
    parameters: Parameters_<C[Code]>,
    span: Span,
    related?: Diagnostic["related"],
  ): Diagnostic => {
    const entry: CatalogueEntry = catalogue[code];
    // safe: the signature above ties `parameters` to `code`
    const text = entry.text as (parameters: unknown) => string;
    const repair = (entry.repair as ((parameters: unknown) => string | null) | undefined)?.(parameters) ?? null;
    return {
      code,
      severity: severityOf(code),
      message: text(abbreviated(parameters)),
      ...(entry.hint === undefined ? {} : { hint: entry.hint }),
      ...(repair === null ? {} : { repair: { kind: "replace", text: repair } as const }),
      ...(entry.limit === undefined ? {} : { limit: entry.limit }),
      span,
      ...(related === undefined ? {} : { related }),
    };
  };
}

/** A parameter of more characters, such as a huge value, would bury its message. */
const maxParameterLength = 10_000;

function abbreviated(parameters: unknown): unknown {
  const isHuge = (value: unknown): value is string => typeof value === "string" && value.length > maxParameterLength;
  const entries = Object.entries(parameters ?? {});
  if (!entries.some(([, value]) => isHuge(value))) return parameters;
  return Object.fromEntries(entries.map(([name, value]) => [name, isHuge(value) ? abbreviate(value, 400) : value]));
}

export function hasErrors(diagnostics: readonly Diagnostic[]): boolean {
  return diagnostics.some((d) => d.severity === "error");
}
