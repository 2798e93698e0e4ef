#!/usr/bin/env node
process.argv.splice(2, 0, "apalache");
await import("./talus.js");
