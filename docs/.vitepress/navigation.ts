import { readFileSync } from "node:fs";
import { posix } from "node:path";

const index = readFileSync(new URL("../guide/index.md", import.meta.url), "utf8");

/** One group for each section of the guide's index. */
export const sidebar = index
  .split(/^## /m)
  .slice(1)
  .map((section) => ({
    text: section.split("\n")[0],
    items: [...section.matchAll(/^- \[([^\]]+)\]\((\S+)\.md\)/gm)].map(([, text, page]) => ({
      text: text.replaceAll("`", ""),
      link: posix.join("/guide", page),
    })),
  }));

/** `npm run site` builds this page after VitePress has run. */
export const playground = "/playground/index.html";

export const nav = [
  { text: "Guide", link: "/guide/" },
  { text: "Reference", link: "/guide/reference" },
  { text: "Playground", link: playground, target: "_self" },
];

/** Files in `docs` that the site serves unchanged. VitePress itself copies only images. */
export const downloads: readonly string[] = ["report.schema.json", "talus.schema.json"];
