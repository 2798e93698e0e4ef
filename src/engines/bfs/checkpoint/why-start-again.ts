// A checkpoint stands for states that are not checked again. So one from a search that may have missed a state or an
// error is not resumed. The faults are those that the explicit search had in earlier releases (docs/guide/upgrading.md).
import { mayHave } from "../../../core/ir/effects.ts";
import type { Argument, Problem, Program } from "../../../core/ir/ir.ts";
import { buildsLazySet } from "../../../core/ir/builds-lazy-set.ts";
import { children } from "../../../core/ir/children.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import { mentionedVariables } from "../../../core/ir/mentioned-variables.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { formulasOf } from "../../../frontend/config/assemble.ts";
import { mayOrderJoinedStrings } from "../../../frontend/value-flow/ordered-strings.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { stringOrderOf } from "../../../semantics/problem/string-order.ts";
import { searchedExpressions } from "../../shared/states/aspect.ts";
import type { MigratedManifest } from "./manifest.node.ts";

/** A stored search, and the model that it belongs to. */
interface Stored {
  readonly manifest: MigratedManifest;
  readonly model: Model;
  readonly problem: Problem;
  readonly usesSymmetry: boolean;
  /** Whether the search evaluates something that passes the test. */
  readonly has: (test: (e: Argument, program: Program) => boolean) => boolean;
}

interface Fault {
  /** The first release without it. */
  readonly fixedIn: string;
  /** Follows the name of the release. */
  readonly text: string;
  readonly applies: (stored: Stored) => boolean;
}

const isBuiltin = (e: Argument, ...operators: readonly string[]): e is Extract<Argument, { kind: "builtin" }> =>
  e.kind === "builtin" && operators.includes(e.operator);

const isPrimed = reaches(({ kind }) => kind === "prime");
const setsRegister = mayHave(["write-register"]);

/** Whether a primed value gets a name, or is evaluated under ENABLED. */
function namesPrime(e: Argument, program: Program): boolean {
  if (e.kind === "let") return e.definitions.some(({ body }) => isPrimed(program, body));
  if (e.kind === "apply" && program.definitions[e.definition].recursive) return isPrimed(program, e);
  const isCall = e.kind === "apply" || e.kind === "apply-local" || e.kind === "function";
  return e.kind === "enabled" || (isCall && children(e).some((part) => isPrimed(program, part)));
}

/** Whether it looks up a value in a set whose elements vary. */
function testsMembership(e: Argument, program: Program): boolean {
  const set = isBuiltin(e, "\\in", "\\notin", "\\subseteq") ? e.arguments[1] : null;
  return set !== null && freeLocals(set).size + mentionedVariables(program, set).size > 0;
}

const faults: readonly Fault[] = [
  {
    fixedIn: "0.9.0",
    text: "lost states under SYMMETRY in a compiled search",
    applies: ({ manifest, usesSymmetry }) => usesSymmetry && manifest.search.fingerprints === "features",
  },
  {
    fixedIn: "0.8.0",
    text: "missed the errors of some comparisons in EXCEPT and in tests for membership",
    applies: ({ manifest, has }) =>
      manifest.search.warnings.some(({ code }) => code === "W501") || has(testsMembership),
  },
  {
    fixedIn: "0.5.0",
    text: "missed errors in set filters and in TLCSet",
    applies: ({ has }) => has((e, program) => e.kind === "filter" || setsRegister(program, e)),
  },
  {
    fixedIn: "0.4.0",
    text: "evaluated some primed expressions wrongly",
    applies: ({ has }) =>
      has((e, program) => namesPrime(e, program) || (e.kind === "prime" && e.body.kind !== "variable")),
  },
];

const configTexts = ({ files, sources, request }: Model): readonly string[] => [
  sources.get(files.config ?? "") ?? "",
  ...(request.constants ?? []),
];

const searchesNonstandardAlgorithm = ({ algorithms, divergences = [] }: Model): boolean =>
  algorithms.filter(({ isNonstandard }) => isNonstandard).length >
  divergences.filter(({ status, text }) => status === "standard" && text === "translation").length;

/** Whether it is a filter, a difference or an intersection that may be lazy, so that its size is only a bound. */
function isInexact(e: Argument, program: Program): boolean {
  const base = e.kind === "filter" ? e.binding.set : isBuiltin(e, "\\", "\\intersect") ? e.arguments[0] : null;
  return base !== null && (buildsLazySet(program, base) || freeLocals(base).size > 0);
}

const buildsInexact = reaches(isInexact);
const buildsFunctionSet = reaches((e) => isBuiltin(e, "->"));

/** Whether a set of functions may have such a domain, or such a range in an equality. A local may stand for any set. */
function hasInexactFunctionSet({ has }: Stored): boolean {
  const isAnywhere = has(isInexact);
  return has((e, program) => {
    if (e.kind !== "builtin") return false;
    if (e.operator === "=" || e.operator === "#")
      return e.arguments.every((side) => buildsFunctionSet(program, side)) && buildsInexact(program, e);
    const [domain] = e.arguments;
    return e.operator === "->" && (buildsInexact(program, domain) || (isAnywhere && freeLocals(domain).size > 0));
  });
}

const choosesAmongStrings = ({ problem }: Stored): boolean =>
  stringOrderOf(problem) !== null ||
  (problem.program.stringOrder !== undefined && mayOrderJoinedStrings(problem, formulasOf(problem)));

/** The constructs whose meaning has changed since format 5, which is the last without a salt. */
const changedMeanings: readonly (readonly [construct: string, isUsed: (stored: Stored) => boolean])[] = [
  ["IsFiniteSet", ({ has }) => has((e) => isBuiltin(e, "IsFiniteSet"))],
  ["BagIn", ({ has }) => has((e) => isBuiltin(e, "BagIn"))],
  ["a choice among strings", choosesAmongStrings],
  ["a division or a repeated key", ({ problem }) => problem.program.dependsOnDialect === true],
  ["@ under a prime, \\cdot or ENABLED", ({ model }) => model.lowered?.primesAt === true],
  ["a set of functions over a filter or a difference", hasInexactFunctionSet],
  ["an escape in the configuration", ({ model }) => configTexts(model).some((text) => /"[^"\n]*\\/.test(text))],
  ["its PlusCal algorithm", ({ model }) => searchesNonstandardAlgorithm(model)],
  [
    "a fraction in a data file",
    ({ manifest, problem }) =>
      manifest.model.dataFiles.some(([path]) => /\d\.\d*[1-9]/.test(problem.program.outside.read(path) ?? "")),
  ],
];

/** Whether a build such as `0.8.0+1f3a9c0b77de` precedes a release. */
const isBefore = (build: string, release: string): boolean =>
  /^\d/.test(build) && build.split("+")[0].localeCompare(release, "en", { numeric: true }) < 0;

/** Returns why the search of a checkpoint must start again from Init; null if it can go on. */
export function whyStartAgain(manifest: MigratedManifest, model: Model, problem: Problem): string | null {
  const { builds, search, weakHash } = manifest;
  const usesSymmetry = problem.symmetry !== null && (search.reduced ?? search).aspect === "all";
  if (weakHash === "always" || (weakHash === "under symmetry" && usesSymmetry))
    return "its fingerprints collide too often, so it may lack states";
  const has: Stored["has"] = (test) => {
    const mayReach = reaches(test);
    const temporal =
      problem.liveness.length === 0 ? [] : [...problem.fairness, ...problem.liveness.map(({ expr }) => expr)];
    return [...searchedExpressions(problem), ...temporal].some((e) => mayReach(problem.program, e));
  };
  const stored = { manifest, model, problem, usesSymmetry, has };
  const [changed] = changedMeanings.find(([, isUsed]) => manifest.model.salt === undefined && isUsed(stored)) ?? [];
  if (changed !== undefined) return `the meaning of ${changed} has changed`;
  for (const { fixedIn, text, applies } of faults) {
    const build = builds.find((one) => isBefore(one, fixedIn));
    if (build !== undefined && applies(stored)) return `Talus ${build.split("+")[0]} ${text}`;
  }
  // NOTE(confirmed errors) and the test of lazy constant sets came with format 6; a search with twins always had both
  if (usesSymmetry && manifest.model.salt === undefined && search.usesTwins !== true)
    return "its SYMMETRY may have hidden an evaluation error";
  return null;
}
