// The name "talus" on the npm registry is not ours: a recipe that uses it would run a stranger's code.
import { expect, test } from "vitest";
import { sourceFiles } from "./sources.ts";

const fromRegistry =
  /\b(?:npx|bunx|(?:npm|pnpm|yarn|bun) (?:i|install|add|global add|exec|dlx))(?:["', ]+(?:args": \[")?[\w@/.-]+)*?["', ]+(?:args": \[")?talus(?:-tlc|-apalache|-quint)?(?![\w./-])/;

test.each([
  ["npm install -g bullmq talus", true],
  ["npx --yes talus@1 check", true],
  ['"command": "npx", "args": ["talus", "mcp"]', true],
  ["npm install -g ./talus-*.tgz", false],
  ["npm install git+https://example.org/talus", false],
])("%s installs from the registry: %s", (line, expected) => {
  expect(fromRegistry.test(line)).toBe(expected);
});

test("no recipe or template installs Talus from the registry", () => {
  const places = ["README.md", "CONTRIBUTING.md", "action.yml", "docs", "editors", "specs", "src", "encodings"];
  const recipes = sourceFiles(places, [".md", ".yml", ".json", ".ts", ".tsx"]).flatMap(({ path, text }) => {
    const found = fromRegistry.exec(text.replace(/",\s+/g, '", '));
    return found === null ? [] : [`${path}: ${found[0]}`];
  });
  expect(recipes).toEqual([]);
});
