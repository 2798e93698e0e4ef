#!/usr/bin/env node
try {
  const { main } = await import("../dist/main.js");
  await main(process.argv.slice(2));
} catch (error) {
  // Only where not even the command's own files can be read: `main` tells everything else.
  process.stderr.write(`talus: cannot start: ${error.message}\n`);
  process.exitCode = 20;
}
