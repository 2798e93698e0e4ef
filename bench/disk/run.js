// Bundles the runner and starts it: `node bench/disk/run.js [--only REGEX]`.
import { runBundled } from "../run-bundled.js";

await runBundled(import.meta.url, "disk");
