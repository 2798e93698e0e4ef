import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Algorithm as TraceAlgorithm } from "../../core/trace/algorithm.ts";
import { addLabels } from "./add-labels.ts";
import type { Block } from "./block.ts";
import { checkReferences } from "./check-references.ts";
import { checksumsOfAlgorithm } from "./checksum-of-algorithm.ts";
import { expandMacros } from "./expand-macros.ts";
import type { Found } from "./find-algorithm.ts";
import { knownTraps } from "./known-traps.ts";
import { type Options, readOptions } from "./options.ts";
import { parseAlgorithm } from "./parse-algorithm.ts";
import { Refusal } from "./reader.ts";
import { rename, type Renaming } from "./rename.ts";
import { scan } from "./scan.ts";
import {
  type Algorithm,
  allStatements,
  callsOf,
  expressionsOf,
  type Procedure,
  type Process,
  type Variable,
} from "./tree.ts";
import { formOf, writeAlgorithm } from "./write-algorithm.ts";

/** The TLA+ translation of an algorithm. */
export interface Translation {
  /** The name of the algorithm. */
  readonly name: { readonly text: string; readonly span: Span };
  /** Comments about renamed identifiers; they precede the definitions. */
  readonly report: readonly string[];
  readonly definitions: Block;
  /** The processes that own the variables, by their names in the translation. */
  readonly owners: Pick<TraceAlgorithm, "ofAll" | "processes">;
  /** The expressions of the algorithm as written, and the text of `define`. */
  readonly expressions: readonly Block[];
  readonly define: Block;
  /** Whether the algorithm or its options say anything about fairness. */
  readonly statesFairness: boolean;
  /** Whether Next is the algorithm's only step, and not a disjunction of named steps. */
  readonly nextIsStep: boolean;
  readonly renamings: readonly Renaming[];
  /** Whether the standard translator writes other steps, because it overlooks a renamed label; see `rename`. */
  readonly deviates: boolean;
  /** The warnings that apply to the standard translation of the algorithm; see `knownTraps`. */
  readonly traps: readonly Diagnostic[];
  /**
   * Returns the `chksum(pcal)` that the standard translator writes when it is run with this fairness; by default, that
   * of the options. There is one for each line of releases, the newest first. It costs half as much as the translation.
   */
  readonly checksums: (fairness?: Options["fairness"]) => readonly string[];
}

/**
 * Translates the algorithm of a file, in linear time. `commandLine` takes precedence over the options in the file.
 * `translation` is null if there are errors (E14x, E15x); warnings are W14x.
 *
 * The state graph is that of the standard translation, but without the faults that `knownTraps` reports. Precondition,
 * as there: process identifiers are distinct.
 */
export function translate(
  text: string,
  file: string,
  found: Found,
  commandLine: Partial<Options> = {},
): { readonly translation: Translation | null; readonly diagnostics: readonly Diagnostic[] } {
  const { options: written, diagnostics: warnings } = readOptions(text, file);
  const options = { ...written, ...commandLine };
  const failed = (errors: readonly Diagnostic[]): ReturnType<typeof translate> => ({
    translation: null,
    diagnostics: [...warnings, ...errors],
  });
  try {
    const parsed = parsedAlgorithm(text, file, found, options);
    const { algorithm, missing } = addLabels(expandMacros(parsed), options.labelRoot);
    // an algorithm without processes and without any label gets its labels even without -label
    const mayAddLabels = options.addLabels || (parsed.processes === null && !hasLabels(parsed));
    const renamed = rename(algorithm);
    const errors = [...(mayAddLabels ? [] : missing), ...checkReferences(algorithm), ...renamed.diagnostics];
    if (errors.length > 0) return failed(errors);
    const form = options.unsimplified === true ? { withPc: true, canTerminate: true } : formOf(parsed, algorithm);
    const whole = options.standard === true ? renamed.algorithm : withCallsOfMacros(renamed.algorithm);
    return {
      translation: {
        name: parsed.name,
        report: renamed.report,
        renamings: renamed.renamings,
        deviates: renamed.deviates,
        traps: knownTraps(withFairness(algorithm, options.fairness), options),
        expressions: expressionsOf(parsed),
        define: parsed.definitions,
        statesFairness: options.fairness !== "" || declaresFairness(parsed),
        nextIsStep: !form.withPc && parsed.processes === null,
        owners: ownersIn(renamed.algorithm, form.withPc),
        definitions: writeAlgorithm(withFairness(whole, options.fairness), form, options),
        checksums: (fairness = options.fairness) =>
          checksumsOfAlgorithm(withFairness(rename(algorithm, true).algorithm, fairness), form.withPc),
      },
      diagnostics: warnings,
    };
  } catch (error) {
    if (error instanceof Refusal) return failed([error.diagnostic]);
    throw error;
  }
}

/** Parses the algorithm of a file as written; null if it has syntax errors. */
export function readAlgorithm(text: string, file: string, found: Found): Algorithm | null {
  try {
    return parsedAlgorithm(text, file, found, readOptions(text, file).options);
  } catch (error) {
    if (error instanceof Refusal) return null;
    throw error;
  }
}

function parsedAlgorithm(text: string, file: string, found: Found, { fairBody }: Partial<Options>): Algorithm {
  // the span of the closing `*)`
  const end = { file, start: Math.max(found.start, found.end - 2), end: found.end };
  return parseAlgorithm(scan(text, file, found.start), found.fair, end, fairBody);
}

/** Applies the fairness option to the processes that are not declared `fair`. */
function withFairness(algorithm: Algorithm, fairness: Options["fairness"]): Algorithm {
  if (fairness !== "weak" && fairness !== "strong") return algorithm;
  const processes =
    algorithm.processes?.map((process) => (process.fairness === "none" ? { ...process, fairness } : process)) ?? null;
  return { ...algorithm, processes };
}

/** Adds the calls in expanded macros to those that pass on the fairness of a process. */
function withCallsOfMacros(algorithm: Algorithm): Algorithm {
  const completed = <P extends Procedure | Process>(part: P): P => ({
    ...part,
    calls: [...new Set([...part.calls, ...callsOf(part.body)])],
  });
  const { procedures, processes } = algorithm;
  return { ...algorithm, procedures: procedures.map(completed), processes: processes?.map(completed) ?? null };
}

function declaresFairness({ fair, fairBody, processes }: Algorithm): boolean {
  return fair || fairBody || (processes ?? []).some(({ fairness }) => fairness !== "none");
}

function hasLabels({ body, procedures }: Algorithm): boolean {
  return [body, ...procedures.map((p) => p.body)].some((part) =>
    allStatements(part).some(({ label }) => label !== null),
  );
}

/** Says which variables belong to which process, so that traces can be grouped by process. */
function ownersIn({ procedures, processes }: Algorithm, withPc: boolean): Translation["owners"] {
  const names = (variables: readonly Variable[]): readonly string[] => variables.map(({ name }) => name.text);
  return {
    ofAll: [
      ...(withPc && processes !== null ? ["pc"] : []),
      ...(procedures.length > 0 ? ["stack"] : []),
      ...procedures.flatMap(({ parameters, variables }) => names([...parameters, ...variables])),
    ],
    processes: (processes ?? []).map(({ name, relation, id, variables, body }) => ({
      name: name.text,
      isSingle: relation === "=",
      ...(relation === "=" && id.length === 1 ? { id: id[0].text.replace(/^"(.*)"$/, "$1") } : {}),
      labels: new Set(allStatements(body).flatMap(({ label }) => (label === null ? [] : [label.name]))),
      variables: names(variables),
    })),
  };
}
