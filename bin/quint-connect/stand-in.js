// With this folder first on the PATH, Talus answers `quint run --mbt`. It takes the folder off the PATH again, so that
// the real Quint compiles the spec and gets all other commands.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

const isStandIn = (folder) => ["stand-in.js", "quint"].every((name) => existsSync(join(folder, name)));
const folders = (process.env.PATH ?? "").split(delimiter);
process.env.PATH = folders.filter((folder) => !isStandIn(folder)).join(delimiter);
process.env.TALUS_QUINT_CONNECT = "1";
await import("../talus-quint.js");
