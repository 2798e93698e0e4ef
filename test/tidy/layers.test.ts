import { dirname, posix } from "node:path";
import { expect, test } from "vitest";
import { codeOnly, sourceFiles } from "./sources.ts";

const proofEngines = ["circuits/ic3", "circuits/k-induction", "circuits/sample-guided", "inference/sources/spacer"];

/** The folders of the pipeline from the bottom up. A file imports from its own layer and from those above it in this
 *  list. A single file that is listed is a layer of its own: data that lower folders share with the folder it lives
 *  in. */
const layers: readonly (string | readonly string[])[] = [
  "src/base",
  "src/runtime", // below the core, since operations on values count their work
  "src/core/diagnostic",
  "src/core/value",
  "src/core/outside",
  "src/core/trace",
  "src/core/log",
  "src/core/ir",
  "src/core/profile",
  "src/frontend/syntax",
  "src/frontend/pluscal",
  "src/frontend/module",
  "src/frontend/config/config.ts",
  "src/frontend/lower",
  "src/frontend/print",
  "src/frontend/config",
  "src/frontend/types",
  "src/frontend/generate",
  "src/frontend/mutation",
  "src/frontend/value-flow",
  "src/frontend/model",
  "src/frontend/quint",
  "src/frontend/generate/random",
  ["src/solver/term", "src/solver/unsupported.ts"],
  "src/solver/sat",
  // the one exception to the order of the top folders: the solver's bit-blaster reuses the encoding of integers as bits
  ["encodings/integer-encoding.ts", "encodings/bits"],
  "src/solver",
  "src/semantics/evaluator",
  "src/semantics/problem",
  "src/semantics/actions",
  "src/semantics/verdict",
  "src/semantics/temporal",
  "src/semantics/lasso",
  "src/semantics/replay",
  "encodings",
  "encodings/tla",
  "encodings/unrolling",
  "encodings/first-order",
  "encodings/finite-domains",
  "encodings/first-order/resize",
  "src/engines/shared/symmetry",
  "src/engines/shared/cross-check",
  "src/engines/shared/states",
  "src/engines/bfs/disk",
  ["src/engines/bfs/store", "src/engines/bfs/explore-result.ts"],
  "src/engines/bfs/checkpoint",
  "src/engines/bfs/liveness",
  ["src/engines/bfs/expansion", "src/engines/bfs/explore-options.ts"],
  "src/engines/bfs/audit",
  ["src/engines/bfs/interpreter", "src/engines/bfs/compiled"],
  "src/engines",
  "src/analysis/profile",
  "src/analysis/export",
  "src/analysis/tlc",
  "src/analysis/compare",
  "src/analysis/explain",
  "src/analysis/symbolic-path",
  "src/analysis/stepping",
  "src/analysis/trace-validation",
  "src/analysis/goals",
  "src/analysis/growth",
  "src/analysis/sanity",
  "src/analysis/test-generation",
  "src/analysis/mutation",
  "src/proofs/inference/types",
  "src/proofs/liveness/monitor",
  "src/proofs/circuits/symmetry",
  "src/proofs/induction", // below the proof engines, since Houdini and certificate validation both use it
  "src/proofs/certificate/invariant",
  "src/proofs/certificate/validate",
  "src/proofs/certificate/tlaps",
  ["src/proofs/circuits", "src/proofs/inference/steps"],
  "src/proofs",
  "src/commands/answer", // above the analyses and the proofs, whose results an answer contains
  "src/commands/task",
  "src/commands/induct",
  "src/commands/portfolio",
  ["src/commands/runner", "src/commands/stages"],
  "src/commands/report",
  ["src/commands/api", "src/commands/jobs", "src/commands/suite"],
  "src/commands/cluster",
  ["src/index.ts", "src/browser.ts"],
  "src/apps/language",
  "src/apps/web",
  ["src/apps/cli", "src/apps/lsp", "src/apps/mcp", "src/apps/tlc", "src/apps/apalache", "src/apps/quint"],
];

/** Folders that must not know each other, whatever their layers: the two evaluators share no evaluation code, so that
 *  each can judge the other. */
const strangers: readonly (readonly [string, string])[] = [
  ["src/semantics/evaluator", "encodings/tla"],
  ["src/semantics/evaluator", "encodings/finite-domains"],
  ["src/engines/bfs/interpreter", "src/engines/bfs/compiled"],
  ...["bits", "cardinality", "integers", "mixed"].map((name) => ["src/solver/sat", `encodings/${name}`] as const),
];

const ranks = new Map(layers.flatMap((layer, rank) => [layer].flat().map((path) => [path, rank] as const)));

/** The layer of a file: that of the longest entry which contains it; -1 for none. */
function layerOf(path: string): number {
  const candidates = [...ranks.keys()].filter((layer) => path === layer || path.startsWith(`${layer}/`));
  const longest = candidates.reduce((a, b) => (b.length > a.length ? b : a), "");
  return ranks.get(longest) ?? -1;
}

interface Import {
  readonly from: string;
  readonly to: string;
}

function importsOf(path: string, text: string): readonly Import[] {
  const specifiers = [...text.matchAll(/(?:from|import\(|^import)\s*"(\.[^"]+)"/gm)].map((match) => match[1]);
  return specifiers.map((specifier) => ({ from: path, to: posix.normalize(posix.join(dirname(path), specifier)) }));
}

const files = sourceFiles(["src", "encodings"], [".ts", ".tsx"]);
const imports = files.flatMap((file) => importsOf(file.path, file.text));

test("every file belongs to a layer", () => {
  const hasCode = ({ text }: { text: string }): boolean => codeOnly(text).trim() !== "export {};";
  expect(files.filter((file) => hasCode(file) && layerOf(file.path) < 0).map((file) => file.path)).toEqual([]);
});

test("imports go down", () => {
  const wrong = imports.filter(({ from, to }) => to !== "package.json" && layerOf(to) > layerOf(from));
  expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([]);
});

/** Besides each other and the API, clients may use utilities, the runtime, data types, the front end and answers. */
const forClients =
  /^src\/(apps|commands\/(api|report|jobs|suite|cluster|answer)|browser\.ts|base|runtime|core|frontend)(\/|$)/;

test("clients reach the checker only through the API", () => {
  const ofClients = imports.filter(({ from }) => from.startsWith("src/apps/"));
  expect(ofClients.filter(({ to }) => to.startsWith("src/commands/api/"))).not.toEqual([]);
  const wrong = ofClients.filter(({ to }) => !forClients.test(to));
  expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([]);
});

test("no engine imports another", () => {
  const engine = new RegExp(`^src/(engines/(?!shared)[^/]+|proofs/(?:${proofEngines.join("|")}))/`);
  const engineOf = (path: string): string | undefined => engine.exec(path)?.[1];
  const inside = imports.filter(({ from, to }) => engineOf(from) !== undefined && engineOf(to) !== undefined);
  expect(inside).not.toEqual([]);
  const wrong = inside.filter(({ from, to }) => engineOf(from) !== engineOf(to));
  expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([]);
});

test("the evaluators do not know each other", () => {
  expect(strangers.flat().filter((folder) => !imports.some(({ from }) => from.startsWith(`${folder}/`)))).toEqual([]);
  const touches = (i: Import, a: string, b: string): boolean => i.from.startsWith(`${a}/`) && i.to.startsWith(`${b}/`);
  const wrong = imports.filter((i) => strangers.some(([a, b]) => touches(i, a, b) || touches(i, b, a)));
  expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([]);
});

test("imports carry their file ending", () => {
  expect(
    imports.filter(({ to }) => !/\.(tsx?|tla|json)$/.test(to)).map(({ from, to }) => `${from} imports ${to}`),
  ).toEqual([]);
});

test("the thread of the terminal starts without the checker", () => {
  const loaded = new Set<string>();
  const load = (path: string): void => {
    if (loaded.has(path)) return;
    loaded.add(path);
    const text = files.find((file) => file.path === path)?.text ?? "";
    const needed = text.replace(/^import type [^;]+;/gm, "").replaceAll(/import\([^)]*\)/g, "");
    for (const { to } of importsOf(path, needed)) load(to);
  };
  load("src/apps/cli/run-command.ts");
  expect(loaded.size).toBeGreaterThan(5);
  expect(
    [...loaded].filter((path) =>
      /^(encodings|src\/(semantics|engines|analysis|proofs|commands\/(?!answer|report)\w+|frontend\/model|index))\b/.test(
        path,
      ),
    ),
  ).toEqual([]);
});

test("the translation of Quint is loaded on demand", () => {
  const loads = /from "[^"]*\/quint\/(?!catalogue\.ts)/;
  const isShared = (path: string): boolean => !path.startsWith("src/apps/quint/");
  expect(files.filter(({ path, text }) => isShared(path) && loads.test(text)).map(({ path }) => path)).toEqual([]);
  expect(imports.filter(({ from, to }) => isShared(from) && to === "src/frontend/quint/index.ts")).toHaveLength(1);
});
