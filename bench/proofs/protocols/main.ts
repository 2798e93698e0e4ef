// protocols: the verdicts of `talus prove` on the protocols of Endive or Recomp-Verify, given only the spec and its
// safety property. Input: a checkout of will62794/endive or of cmu-soda/recomp-verify. Output: a Markdown row per
// protocol.
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { type Ran, runCase } from "../../compatibility/corpus/run-case.ts";
import { type Protocol, protocolsIn } from "./models.ts";
import { wrapperOf } from "./wrapper.ts";
import { runProcessSync } from "../../run-process.ts";

/** The keys of the command's JSON that are read here. */
interface Answer {
  readonly verdict: string;
  /** "houdini": proved from the spec's own state predicates, which may include an invariant by its authors. */
  readonly engine: string | null;
  readonly reason: string | null;
  readonly stats: Readonly<Record<string, number>>;
  readonly anySize?: { readonly sets: readonly string[]; readonly quorums: readonly string[] };
}

/** The command line. Returns the exit code: 0, or 64 for wrong usage. */
export async function main(args: readonly string[], root: string): Promise<number> {
  const text = { type: "string" } as const;
  const { values } = parseArgs({
    args: [...args],
    options: { checkout: text, only: text, timeout: text, out: text, talus: text, tlapm: text, instance: text },
  });
  const { instance } = values;
  if (values.checkout === undefined || (instance !== undefined && instance !== "named" && instance !== "renaming")) {
    console.log(
      "usage: node bench/run.js protocols --checkout DIR [--only REGEX] [--timeout S (60)] [--out DIR] [--talus FILE] [--tlapm FILE] [--instance named|renaming]",
    );
    return 64;
  }
  const out = resolve(values.out ?? join(root, "bench/results/protocols"));
  mkdirSync(out, { recursive: true });
  const limits = {
    directory: out,
    talus: resolve(values.talus ?? join(root, "bin/talus.js")),
    seconds: Number(values.timeout ?? "60"),
    megabytes: 4000,
  };
  console.log(
    "| protocol | verdict | engine | processor seconds | clauses | any size of | why | TLAPS |\n|---|---|---|---:|---:|---|---|---|",
  );
  const protocols = protocolsIn(values.checkout);
  for (const { name, config, ...one } of protocols.filter(({ name }) => new RegExp(values.only ?? "").test(name))) {
    const file = join(out, `${name.replace("/", "-")}.cfg`);
    writeFileSync(file, config);
    const proof = join(out, name.replace("/", "-"));
    const options = ["--config", file, "--out", proof];
    const spec = instance === undefined ? one.spec : join(out, "Wrapper.tla");
    if (instance !== undefined) {
      const wrapper = wrapperOf(join(one.directory, one.spec), config, instance);
      writeFileSync(spec, wrapper.text);
      writeFileSync(file, wrapper.config);
      options.push("--library", one.directory);
    }
    const ran = await runCase({ command: "prove", ...one, spec, options }, limits);
    console.log(rowOf(name, ran, values.tlapm === undefined ? "" : obligations(resolve(values.tlapm), one, proof)));
  }
  return 0;
}

/** Runs TLAPS on the written proof, and returns "PROVED of TOTAL" obligations; "" if no proof was written. */
function obligations(tlapm: string, { directory }: Pick<Protocol, "directory">, proof: string): string {
  const module = existsSync(proof) ? readdirSync(proof).find((file) => file.endsWith("_theorem.tla")) : undefined;
  if (module === undefined) return "";
  const { stdout, stderr } = runProcessSync([tlapm, "--cleanfp", "-I", directory, module], {
    cwd: proof,
    seconds: 600,
  });
  const [last] = [
    ...`${stdout}${stderr}`.matchAll(/(\d+)\/(\d+) obligations? failed|All (\d+) obligations? proved/g),
  ].slice(-1);
  if (last === undefined) return "no answer";
  const [, failed = "0", count = last[3]] = last;
  return `${Number(count) - Number(failed)} of ${count}`;
}

function rowOf(name: string, { stdout, processorSeconds, killed }: Ran, checked: string): string {
  const seconds = processorSeconds.toFixed(1);
  const answer = answerOf(stdout);
  if (answer === null) return `| ${name} | no answer | | ${seconds} | | | ${killed ?? ""} | |`;
  const { verdict, engine, reason, stats, anySize = { sets: [], quorums: [] } } = answer;
  const sizes = [...anySize.sets, ...anySize.quorums].join(", ");
  return `| ${[name, verdict, engine ?? "", seconds, stats.clauses ?? "", sizes, reason ?? "", checked].join(" | ")} |`;
}

function answerOf(stdout: string): Answer | null {
  try {
    return JSON.parse(stdout) as Answer; // the command's own JSON
  } catch {
    return null;
  }
}
