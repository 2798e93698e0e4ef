import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { slug } from "github-slugger";
import { config, tla } from "../../editors/vscode/grammars.ts";
import { downloads, nav, sidebar } from "./navigation.ts";

// `npm run site` builds the manual as a static site in docs/.vitepress/dist
export default {
  title: "Talus",
  description: "A model checker for TLA+",
  markdown: {
    anchor: { slugify: slug }, // the same anchors as on GitHub, so that a link works in both places
    languages: [
      { ...tla, name: "tla" },
      { ...config, name: "cfg" },
    ],
  },
  themeConfig: { search: { provider: "local" }, nav, sidebar },
  buildEnd({ srcDir, outDir }) {
    for (const name of downloads) copyFileSync(join(srcDir, name), join(outDir, name));
  },
};
