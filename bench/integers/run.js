// Bundles the runner and starts it: `node bench/integers/run.js [--checkouts DIR] [--apalache COMMAND]`.
import { runBundled } from "../run-bundled.js";

await runBundled(import.meta.url, "integers");
