#!/usr/bin/env node
try {
  const { main } = await import("../dist/main.js");
  await main(process.argv.slice(2));
} catch (error) {
  // Only where not even the command's own files can be read: `main` tells everything else.
  process.stderr.write(`talus: cannot start: ${(await missingBuild()) ?? error.message}\n`);
  process.exitCode = 20;
}

/** Returns the remedy if Talus has not been built, as after an installation that ran no scripts; otherwise null. */
async function missingBuild() {
  const [{ existsSync }, { fileURLToPath }] = await Promise.all([import("node:fs"), import("node:url")]);
  const root = fileURLToPath(new URL("..", import.meta.url));
  if (existsSync(`${root}dist/main.js`)) return null;
  const remedy = existsSync(`${root}build.js`)
    ? "Run this in that folder: npm ci --include=dev && npm run build"
    : "Install a tarball that was packed after a build; see docs/guide/install.md in that folder.";
  return `it has not been built in ${root}\n${remedy}`;
}
