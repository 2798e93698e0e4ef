// Bundles the runner and starts it: `node bench/load/run.js --checkouts DIR [--baseline FILE]`.
import { runBundled } from "../run-bundled.js";

await runBundled(import.meta.url, "load");
