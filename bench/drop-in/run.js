// Bundles the runner and starts it: `node bench/drop-in/run.js --checkouts DIR lines examples`.
import { runBundled } from "../run-bundled.js";

await runBundled(import.meta.url, "drop-in");
