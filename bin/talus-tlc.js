#!/usr/bin/env node
process.argv.splice(2, 0, "tlc");
await import("./talus.js");
