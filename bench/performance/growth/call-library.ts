// A program that makes one `LibraryCall` in the current folder, and prints the answer. Arguments: the library, the call.
import { pathToFileURL } from "node:url";
import type { LibraryCall } from "./cases.ts";

const talus = await import(pathToFileURL(process.argv[2]).href);
const { name, config = "Spec.cfg", args = [] }: LibraryCall = JSON.parse(process.argv[3]);
if (name === "testModels") await talus.testModels({ paths: ["."] });
else {
  const answer = await talus[name](await talus.readModel({ spec: "Spec.tla", config }), ...args);
  console.log(talus.toText(answer, { color: false, width: 100 }));
  process.exitCode = talus.exitCodeOf(answer);
}
