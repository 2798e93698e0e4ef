// A process that runs one command line after another, each as `talus` would, and reuses its supervised children.
// `resident.ts` starts it with the path of the bundled main.js.
import { pathToFileURL } from "node:url";

const { reuseChildren, runCommandLine } = await import(pathToFileURL(process.argv[2]).href);
reuseChildren(3);

// Time limits and progress count from the start of the process.
const now = performance.now.bind(performance);
let startedAt = 0;
performance.now = () => now() - startedAt;

const output = { stdout: "", stderr: "" };
for (const name of ["stdout", "stderr"])
  process[name].write = (text, ...rest) => {
    output[name] += text;
    rest.find((argument) => typeof argument === "function")?.();
    return true;
  };

process.on("disconnect", () => process.exit());
process.on("message", async ({ args, directory, environment }) => {
  for (const name of Object.keys(process.env)) delete process.env[name];
  Object.assign(process.env, environment);
  process.chdir(directory);
  process.argv.splice(2, Infinity, ...args);
  startedAt = now();
  const code = await runCommandLine(args);
  process.send({ code, ...output });
  output.stdout = output.stderr = "";
  process.exitCode = undefined;
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.removeAllListeners(signal);
  for (const stream of [process.stdout, process.stderr]) stream.removeAllListeners("error");
});
