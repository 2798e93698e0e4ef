import { join } from "node:path";
import { inject } from "vitest";
import { writePlayground } from "../../../build.js";

let built: Promise<string> | undefined;

/** Returns a folder with the playground. Each process builds it once, beside the bundle of the test run. */
export function builtPlayground(): Promise<string> {
  const folder = join(inject("dist"), `playground-${process.pid}`);
  built ??= writePlayground(folder).then(() => folder);
  return built;
}
