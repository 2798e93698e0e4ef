import { readFileSync } from "node:fs";
import { config, tla } from "../../editors/vscode/grammars.ts";

/** The pages of the guide in the order of its index. */
const index = readFileSync(new URL("../guide/index.md", import.meta.url), "utf8");
const pages = [...index.matchAll(/^- \[([^\]]+)\]\((\S+)\.md\)/gm)].map(([, text, name]) => ({
  text: text.replaceAll("`", ""),
  link: `/guide/${name}`,
}));

// `npm run site` builds the guide as a static site into docs/.vitepress/dist
export default {
  title: "Talus",
  description: "A model checker for TLA+",
  srcExclude: ["adr/**", "status.md", "corpus.md", "proofs.md"],
  markdown: {
    languages: [
      { ...tla, name: "tla" },
      { ...config, name: "cfg" },
    ],
  },
  themeConfig: {
    search: { provider: "local" },
    nav: [
      { text: "Guide", link: "/guide/" },
      { text: "Playground", link: "/playground/index.html", target: "_self" },
    ],
    sidebar: [
      { text: "Guide", items: pages },
      {
        text: "Look up",
        items: [
          { text: "Reference", link: "/guide/reference" },
          { text: "Codes", link: "/guide/codes" },
          { text: "Soundness", link: "/soundness" },
          { text: "Limits", link: "/limits" },
          { text: "Library", link: "/library" },
        ],
      },
    ],
  },
};
