// Checks the types of the project, and then those of the web pages, which alone may use the DOM.
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL(".", import.meta.url));

// The compiler is a Go program that keeps most of what it allocates, so collecting garbage early only costs time.
const env = { GOGC: "off", GOMEMLIMIT: "2GiB", ...process.env };

for (const project of [".", "src/apps/web"]) {
  // each further checker would resolve the shared types again
  const words = ["node_modules/typescript/bin/tsc", "--noEmit", "--checkers", "1", "-p", project];
  const { status } = spawnSync(process.execPath, words, { cwd: root, env, stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
}
