import { defineConfig } from "vitest/config";
import { readFileSync } from "node:fs";

export default defineConfig({
  plugins: [
    {
      name: "tla-text",
      load: (id) => (id.endsWith(".tla") ? `export default ${JSON.stringify(readFileSync(id, "utf8"))}` : null),
    },
  ],
  test: {
    include: ["test/**/*.test.ts"],
    globalSetup: "test/build-talus.ts",
    setupFiles: ["test/random-seed.ts", "test/clean-up.ts"],
    testTimeout: 120_000,
    hookTimeout: 120_000,
    maxWorkers: 2,
    isolate: false, // importing the source again for each file takes longer than most tests
    experimental: { fsModuleCache: true },
  },
});
