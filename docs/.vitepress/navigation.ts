import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";

const index = readFileSync(new URL("../guide/index.md", import.meta.url), "utf8");

const internals = new URL("../internals/", import.meta.url);

/** One group for each section of the guide's index. */
const guideGroups = index
  .split(/^## /m)
  .slice(1)
  .map((section) => ({
    text: section.split("\n")[0],
    items: [...section.matchAll(/^- \[([^\]]+)\]\((\S+)\.md\)/gm)].map(([, text, page]) => ({
      text: text.replaceAll("`", ""),
      link: posix.join("/guide", page),
    })),
  }));

/** The index does not list these pages, since it is in the package and they are not. */
const internalPages = readdirSync(internals)
  .sort()
  .map((name) => ({
    text: readFileSync(new URL(name, internals), "utf8").split("\n")[0].replace("# ", ""),
    link: posix.join("/internals", posix.basename(name, ".md")),
  }));

export const sidebar = [...guideGroups, { text: "Internals", items: internalPages }];

/** `npm run site` builds this page after VitePress has run. */
export const playground = "/playground/index.html";

export const nav = [
  { text: "Guide", link: "/guide/" },
  { text: "Reference", link: "/guide/reference" },
  { text: "Playground", link: playground, target: "_self" },
];

/** Files in `docs` that the site serves unchanged. VitePress itself copies only images. */
export const downloads: readonly string[] = ["report.schema.json", "talus.schema.json"];
