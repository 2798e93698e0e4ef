// Bundles the sources that tests import into `lib`. Loading them one by one would take most of a mutant's time.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { build } from "esbuild";

const imported = ["test", "bench"].flatMap((folder) =>
  readdirSync(folder, { recursive: true })
    .filter((name) => /\.[jt]s$/.test(name))
    .flatMap(
      (name) => readFileSync(`${folder}/${name}`, "utf8").match(/(?<=\.\.\/)(?:src|encodings)\/[\w/.-]+\.ts\b/g) ?? [],
    ),
);

await build({
  entryPoints: [...new Set(imported)].filter(existsSync),
  outbase: ".",
  outdir: "lib",
  bundle: true,
  splitting: true,
  minifyWhitespace: true,
  format: "esm",
  platform: "node",
  external: ["z3-solver", "@modelcontextprotocol/server", "bullmq", "ioredis", "yargs", "vscode-*", "open"],
  loader: { ".tla": "text" },
  define: { "import.meta.url": JSON.stringify(pathToFileURL("src/index.ts")) },
});
