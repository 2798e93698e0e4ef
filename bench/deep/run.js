// Bundles the runner and starts it: `node bench/deep/run.js --checkouts DIR guided check`.
import { runBundled } from "../run-bundled.js";

await runBundled(import.meta.url, "deep");
