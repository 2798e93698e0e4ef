import { pathToFileURL } from "node:url";

/** The bundle of the worker thread `name`: beside this file in `dist/`; where the source itself is run (tests), where
 *  `test/build-talus.ts` puts it. */
export function workerFile(name: string): URL {
  return import.meta.url.endsWith(".ts")
    ? pathToFileURL(`${process.env.TALUS_WORKERS_FOLDER}/${name}.cjs`)
    : new URL(`./${name}.cjs`, import.meta.url);
}
