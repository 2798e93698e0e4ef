import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { flagFacts, runFacts } from "./command-facts.ts";
import { type Build, type Fact, type Schema, schemaFacts } from "./facts.ts";
import { typeFacts } from "./type-facts.ts";

/** The parts of the public interface. Each is recorded in `recorded/NAME.tsv`. */
export const surfaces: Readonly<Record<string, (build: Build) => readonly Fact[] | Promise<readonly Fact[]>>> = {
  flags: flagFacts,
  runs: runFacts,
  schemas: (build) => [...schemaFile(build, "report", "output"), ...schemaFile(build, "talus", "input")],
  exports: exportFacts,
  types: typeFacts,
  mcp: toolFacts,
};

function schemaFile({ root }: Build, name: string, direction: "input" | "output"): readonly Fact[] {
  const path = join(root, `docs/${name}.schema.json`);
  return schemaFacts(name, JSON.parse(readFileSync(path, "utf8")), direction);
}

async function exportFacts({ root, dist }: Build): Promise<readonly Fact[]> {
  const { exports, bin } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const facts = Object.keys({ ...exports, ...bin }).map((name): Fact => ["package.json", name]);
  for (const entry of ["index.js", "browser.js"])
    for (const [name, value] of Object.entries(await import(pathToFileURL(join(dist, entry)).href)))
      facts.push([entry, `${typeof value} ${name}`]);
  return facts;
}

async function toolFacts({ command }: Build): Promise<readonly Fact[]> {
  const client = new Client({ name: "test", version: "1" });
  await client.connect(new StdioClientTransport({ command: process.execPath, args: [command, "mcp"] }));
  try {
    return (await client.listTools()).tools.flatMap(({ name, inputSchema, outputSchema = {} }) => [
      ...schemaFacts(name, inputSchema as Schema, "input"), // the client types schemas as arbitrary JSON
      ...schemaFacts(`${name}()`, outputSchema as Schema, "output"),
    ]);
  } finally {
    await client.close();
  }
}
