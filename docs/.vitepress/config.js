import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { slug } from "github-slugger";
import { config, tla } from "../../editors/vscode/grammars.ts";
import { literalInlineCode } from "./literal-code.ts";
import { downloads, nav, sidebar } from "./navigation.ts";

// the default theme sizes the home page's image as a logo, at which the text of a counterexample is illegible
const heroStyle = `
.VPHero .container .image { margin: 0 0 32px; }
.VPHero .image .image-container { width: 100%; height: auto; transform: none; }
.VPHero .image .image-src {
  position: static; margin: auto; width: 100%; max-width: 440px; max-height: none; transform: none;
}
`;

// `npm run site` builds the manual as a static site in docs/.vitepress/dist
export default {
  title: "Talus",
  description: "A model checker for TLA+",
  head: [
    ["style", {}, heroStyle],
    ["link", { rel: "icon", href: "data:," }], // keeps browsers from requesting a missing favicon.ico
  ],
  markdown: {
    anchor: { slugify: slug }, // the same anchors as on GitHub, so that a link works in both places
    config: literalInlineCode,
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
