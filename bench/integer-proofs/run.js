// Bundles the runner and starts it: `node bench/integer-proofs/run.js [--only REGEX] [--fresh]`.
import { runBundled } from "../run-bundled.js";

await runBundled(import.meta.url, "integer-proofs");
