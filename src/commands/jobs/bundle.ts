import { type Model, pose } from "../../frontend/model/index.ts";
import { directoryOf, fileName } from "../../base/path.ts";
import { isJavaFile } from "../../frontend/module/java-overrides.ts";
import type { FileHost } from "../../frontend/module/loaded.ts";
import { hashOf, WatchedEnvironment } from "../suite/inputs.ts";
import { isObject, jsonIn } from "../suite/read-expectations.ts";
import { plainJson, type Induction } from "./job.ts";
import { isAlwaysBuiltIn } from "../../frontend/module/standard-modules.ts";
import { type Combination, withConstants } from "../api/sweep.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { sharedTexts } from "../../frontend/model/shared-texts.ts";
import { checkAbilities } from "../runner/answer/merge-attempts.ts";
import { readDataFiles } from "./read-data-files.ts";

/** The source files of a model, packed so that a machine without them can read it. */
export interface Bundle {
  /** The hash of `text`, by which jobs refer to the bundle. */
  readonly hash: string;
  /** A JSON object from path to content. Null marks a file that was looked up and does not exist. */
  readonly text: string;
}

/** Packs the files that a model was read from, and the data files that the check reads under any of the combinations or
 *  in the induction. Environment variables and Java code are not packed, since they may hold secrets. */
export function bundleOf(model: Model, combinations: readonly Combination[] = [], induction?: Induction): Bundle {
  const requests = combinations.map((constants) => withConstants(model.request, constants));
  const invariants = induction && [...induction.candidate, ...(induction.safety ?? [])];
  if (invariants !== undefined)
    requests.push(...[model.request, ...requests].map((request) => ({ ...request, invariants })));
  // Every variant reads through the model's host, which records each file in `model.texts`.
  for (const variant of [model, ...requests.map((request) => readModel(request, model.host))]) {
    const { problem } = pose(variant, checkAbilities);
    if (problem !== null) readDataFiles(problem);
  }
  const texts = [...sharedTexts(model, { data: true })].sort(([a], [b]) => (a < b ? -1 : 1));
  const text = plainJson(Object.fromEntries(texts));
  return { hash: hashOf(text), text };
}

/** Returns the paths of the files that `bundleOf` has packed for this model. */
export function packedFiles({ texts }: Model): readonly string[] {
  return [...texts].flatMap(([path, text]) => (text === null || isJavaFile(path) ? [] : [path])).sort();
}

/** Returns the bundle with this text; null if the text is malformed or does not match `hash`. */
export function bundleWith(text: string, hash: string): Bundle | null {
  return hashOf(text) === hash && isObject(jsonIn(text)) ? { hash, text } : null;
}

/** Returns a file host that serves only the bundle, without a disk or an environment. `missing` describes a read that
 *  the bundle could not serve, or is null if all reads were served. */
export function bundleHost({ text }: Bundle): { readonly host: FileHost; readonly missing: () => string | null } {
  const read = jsonIn(text);
  const texts = new Map(isObject(read) ? Object.entries(read) : []);
  const environment = new WatchedEnvironment();
  let firstMissing: string | null = null;
  return {
    host: {
      environment,
      list: (directory) =>
        [...texts.keys()].filter((path) => texts.get(path) !== null && directoryOf(path) === directory).map(fileName),
      read: (path) => {
        // A certificate may extend a standard module that the spec does not use. No file can replace such a module,
        // so it is not a missing input.
        const isStandard = isAlwaysBuiltIn(/(\w+)\.tla$/.exec(path)?.[1] ?? "");
        if (!texts.has(path) && !isStandard && !isJavaFile(path)) firstMissing ??= `the file "${path}"`;
        const found = texts.get(path);
        return typeof found === "string" ? found : null;
      },
    },
    missing: () => (environment.wasRead ? "environment variables" : firstMissing),
  };
}
