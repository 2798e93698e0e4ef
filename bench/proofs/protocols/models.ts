import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";

export interface Protocol {
  readonly name: string;
  readonly directory: string;
  readonly spec: string;
  readonly config: string; // the text, not a path
}

/** The keys of Endive's settings file that are read here. */
interface Settings {
  readonly safety: string;
  readonly constants: string | readonly string[];
  readonly constraint: string;
}

const suffix = ".config.json";

/** Returns the protocols in a checkout of will62794/endive or of cmu-soda/recomp-verify. */
export function protocolsIn(checkout: string): readonly Protocol[] {
  const benchmarks = join(resolve(checkout), "benchmarks");
  return existsSync(join(benchmarks, "tla"))
    ? recompVerifyProtocols(join(benchmarks, "tla"))
    : endiveProtocols(benchmarks);
}

const endiveProtocols = (directory: string): readonly Protocol[] =>
  readdirSync(directory)
    .filter((file) => file.endsWith(suffix))
    .sort()
    .map((file) => {
      const name = file.slice(0, -suffix.length);
      const settings = JSON.parse(readFileSync(join(directory, file), "utf8")) as Settings; // Endive's own file
      return { name, directory, spec: `${name}.tla`, config: configOf(settings) };
    });

/** Recomp-Verify has a folder for each protocol, with a subfolder for each size. */
const recompVerifyProtocols = (root: string): readonly Protocol[] =>
  readdirSync(root, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".cfg"))
    .sort()
    .map((file) => {
      const config = `${readFileSync(join(root, file), "utf8")}\nCHECK_DEADLOCK FALSE\n`;
      const spec = basename(file).replace(/cfg$/, "tla");
      return { name: dirname(file), directory: join(root, dirname(file)), spec, config };
    });

/** Endive checks invariants, but not deadlocks. */
function configOf({ safety, constants, constraint }: Settings): string {
  const lines = typeof constants === "string" ? [constants] : constants;
  const sections = ["INIT Init", "NEXT Next", `INVARIANT ${safety}`, "CHECK_DEADLOCK FALSE"];
  return [...sections, constraint, ...lines, ""].join("\n");
}
