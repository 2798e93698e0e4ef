// Bundles the runner and starts it: `node bench/mutate/run.js [--examples DIR] speed|agreement`.
import { bundle } from "../../build.js";
import { runBundled } from "../run-bundled.js";

await bundle("node_modules/.cache/talus-mutate"); // the library looks for its workers beside the runner
await runBundled(import.meta.url, "mutate");
