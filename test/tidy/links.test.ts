// No link in the documentation is broken.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import Slugger from "github-slugger";
import MarkdownIt from "markdown-it";
import { expect, test } from "vitest";
import { literalInlineCode } from "../../docs/.vitepress/literal-code.ts";
import { downloads, nav, playground, sidebar } from "../../docs/.vitepress/navigation.ts";
import { root, sourceFiles } from "./sources.ts";

interface Page {
  /** Targets of links and images, except external URLs. */
  readonly links: readonly string[];
  readonly anchors: readonly string[];
}

const markdown = new MarkdownIt({ html: true });

function parsePage(text: string): Page {
  const tokens = markdown.parse(text, {});
  const slugger = new Slugger();
  return {
    links: tokens
      .flatMap((token) => token.children ?? [])
      .flatMap((token) => token.attrGet("href") ?? token.attrGet("src") ?? [])
      .map(String)
      .filter((link) => !/^[a-z]+:/.test(link))
      .map(decodeURI),
    anchors: tokens
      .filter((_, i) => tokens[i - 1]?.type === "heading_open")
      .map(({ children }) => slugger.slug((children ?? []).map((token) => token.content).join(""))),
  };
}

const topLevel = readdirSync(root).filter((name) => name.endsWith(".md"));
const files = sourceFiles([...topLevel, "docs", "specs", "editors", "encodings", "bench"], [".md"]);
const pages = new Map(files.map(({ path, text }) => [path, parsePage(text)]));

function targetOf(from: string, link: string): string {
  const [file] = link.split("#");
  return file === "" ? from : posix.join(posix.dirname(from), file);
}

/** Returns why `link` is broken in the page `from`, or null if it works. */
function faultOf(from: string, link: string): string | null {
  const [, anchor = ""] = link.split("#");
  const target = targetOf(from, link);
  if (!existsSync(root + target)) return "no such file";
  if (anchor !== "" && pages.get(target)?.anchors.includes(anchor) !== true) return "no such heading";
  const isOnSite = /^docs\/.*\.(?:md|png|svg)$/.test(target) || downloads.includes(posix.relative("docs", target));
  return from.startsWith("docs/") && !isOnSite ? "not on the site" : null;
}

/** Returns the source file of a site URL, relative to `docs`. */
function sourceOf(url: string): string {
  if (posix.extname(url) !== "") return `public${url}`;
  return url.replace(/\/(?=#|$)/, "/index").replace(/(?=#|$)/, ".md");
}

test.each([
  ["[a](unknown.md#resolve-unknown) [b](#proofs) ![c](../public/trace.png)", [null, null, null]],
  ["[a](missing.md) ![b](missing.png) [c]\n\n[c]: missing.md", Array(3).fill("no such file")],
  ["[a](unknown.md#missing) [b](#missing)", Array(2).fill("no such heading")],
  ["[a](../../README.md) [b](../report.schema.json)", ["not on the site", null]],
  ["`f[x](y)` [a](https://example.org)", []],
])("link faults in %j", (text, expected) => {
  expect(parsePage(text).links.map((link) => faultOf("docs/guide/index.md", link))).toEqual(expected);
});

test("every Markdown link and anchor resolves", () => {
  const all = [...pages].flatMap(([from, { links }]) =>
    links.map((link) => ({ from, link, fault: faultOf(from, link) })),
  );
  expect(all.length).toBeGreaterThan(100);
  expect(all.filter(({ fault }) => fault !== null)).toEqual([]);
});

test("no link leads out of the package", () => {
  const manifest: { readonly files: readonly string[] } = JSON.parse(readFileSync(`${root}package.json`, "utf8"));
  // npm adds the first two, and a later entry overrides an earlier one
  const entries = ["README.md", "LICENSE", ...manifest.files];
  const isPacked = (path: string): boolean =>
    entries.findLast((entry) => `${path}/`.startsWith(`${entry.replace("!", "")}/`))?.startsWith("!") === false;
  const some = ["SKILL.md", "docs/guide/ci.md", "docs/guide/codes/[code].md", "docs/internals/proofs.md"];
  expect(some.map(isPacked)).toEqual([true, true, false, false]);
  const outside = [...pages]
    .filter(([from]) => isPacked(from))
    .flatMap(([from, { links }]) =>
      links.filter((link) => !isPacked(targetOf(from, link))).map((l) => `${from}: ${l}`),
    );
  expect(outside).toEqual([]);
});

test("the site's navigation and home page resolve, and reach every page", () => {
  const home = [...readFileSync(`${root}docs/index.md`, "utf8").matchAll(/^ +(?:link|src): (\S+)/gm)];
  const targets = [...nav, ...sidebar.flatMap(({ items }) => items), ...home.map(([, link]) => ({ link }))]
    .filter(({ link }) => link !== playground)
    .map(({ link }) => sourceOf(link));
  expect(targets.filter((target) => faultOf("docs/index.md", target) !== null)).toEqual([]);
  const unlisted = [...pages.keys()].filter((path) => path.startsWith("docs/") && !targets.includes(path.slice(4)));
  expect(unlisted).toEqual(["docs/guide/codes/[code].md", "docs/index.md"]);
});

test("every page that the source code names exists", () => {
  const missing = sourceFiles(["src", "encodings"], [".ts", ".tsx"]).flatMap(({ path, text }) =>
    (text.match(/\bdocs\/[\w/-]+\.md/g) ?? []).filter((page) => !pages.has(page)).map((page) => `${path}: ${page}`),
  );
  expect(missing).toEqual([]);
});

test("no page has `{{` where Vue would read it as an interpolation and fail the site's build", () => {
  const site = new MarkdownIt({ html: true }).use(literalInlineCode);
  const outsideCode = (text: string): string =>
    site.render(text).replace(/<pre>.*?<\/pre>|<code v-pre>.*?<\/code>/gs, "");
  const broken = files.filter(({ path, text }) => path.startsWith("docs/") && outsideCode(text).includes("{{"));
  expect(broken.map(({ path }) => path)).toEqual([]);
});
