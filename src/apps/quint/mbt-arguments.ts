// The flags of `quint run --mbt` that the drivers of Quint Connect use.
import { Parser } from "yargs/helpers";
import type { ModelRequest } from "../../frontend/model/index.ts";
import { parseCount } from "../apalache/arguments.ts";
import { UsageError } from "../cli/usage-error.ts";

export interface MbtRequest {
  readonly model: ModelRequest;
  readonly witnesses: readonly string[];
  readonly maxTraces: number;
  readonly maxSteps: number;
  readonly seed: number;
  /** The path of each trace, in which `{seq}` stands for its number. */
  readonly outItf: string;
}

const lists = ["invariants", "witnesses"];
const flags = ["main", "init", "step", "invariant", "max-steps", "n-traces", "seed", "out-itf"];
/** These only steer Quint's simulator and its output. */
const ignoredFlags = ["max-samples", "backend", "n-threads", "verbosity"];

/** Reads a command line; null unless it is `run --mbt` with `--out-itf`. Throws `UsageError`. */
export function readMbtArguments(args: readonly string[]): MbtRequest | null {
  const known = [...lists, ...flags, ...ignoredFlags];
  const configuration = { "dot-notation": false, "camel-case-expansion": false };
  const {
    _: words,
    mbt,
    ...given
  } = Parser([...args], { string: known, boolean: ["mbt"], array: lists, configuration });
  const [command, ...files] = words.map(String);
  if (command !== "run" || mbt !== true || given["out-itf"] === undefined) return null;
  if (files.length !== 1) throw new UsageError(`run takes one spec, but is given ${files.length}`);
  for (const [name, value] of Object.entries(given)) {
    if (!known.includes(name)) throw new UsageError(`Talus generates these traces, and does not support --${name}`);
    if (!lists.includes(name) && (typeof value !== "string" || value === ""))
      throw new UsageError(`--${name} needs one value`);
  }
  const {
    main,
    init,
    step: next,
    invariant = [],
    invariants = [],
    witnesses = [],
    seed = "1",
    "out-itf": outItf,
  } = given;
  if (!/^(0x[\da-f]+|\d+)$/i.test(seed))
    throw new UsageError(`--seed must be a decimal or hexadecimal number, not '${seed}'`);
  const maxTraces = parseCount("--n-traces", given["n-traces"], 1) ?? 1;
  if (maxTraces > 1 && !outItf.includes("{seq}")) throw new UsageError("--out-itf needs {seq} for several traces");
  return {
    model: {
      spec: files[0],
      main,
      init,
      next,
      invariants: [invariant, invariants].flat().filter((one) => one !== "true"),
    },
    witnesses,
    maxTraces,
    maxSteps: parseCount("--max-steps", given["max-steps"], 1) ?? 20,
    seed: Number(BigInt(seed) % BigInt(2 ** 31 - 1)),
    outItf,
  };
}
