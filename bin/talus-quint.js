#!/usr/bin/env node
process.argv.splice(2, 0, "quint");
await import("./talus.js");
