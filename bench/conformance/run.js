// Bundles the runner and starts it: `node bench/conformance/run.js --checkouts DIR --tlc COMMAND`.
import { runBundled } from "../run-bundled.js";

await runBundled(import.meta.url, "conformance");
