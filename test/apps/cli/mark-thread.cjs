// Preloaded with --require: creates the file `thread` as soon as an engine has a further thread.
const { writeFileSync } = require("node:fs");
const { threadId } = require("node:worker_threads");

// thread 1 runs the command
if (threadId > 1) writeFileSync("thread", "");
