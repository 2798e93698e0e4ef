import { type Answer, toneOf } from "./answer.ts";

/** The HTML that a panel shows for an answer: the page that came with it, or its text. Clicks on an element with
 *  `data-place`, such as "Lock.tla:12", reach the extension as a message. Neither form loads anything. */
export function answerPage(answer: Answer): string {
  const page = answer.page ?? textPage(answer);
  return page.replace("<head>", () => `<head><script>${tellPlaces}</script><style>${editorColors}</style>`);
}

/** The colors of the page of a trace (`src/apps/web/styles/base.css`) and the browser's own, as the editor has them. */
const editorColors = `
:root:root {
  --back: var(--vscode-editor-background);
  --panel: var(--vscode-editorWidget-background);
  --text: var(--vscode-editor-foreground);
  --faint: var(--vscode-descriptionForeground);
  --line: var(--vscode-widget-border, var(--vscode-panel-border));
  --accent: var(--vscode-textLink-foreground);
  --new: var(--vscode-diffEditor-insertedTextBackground);
  --old: var(--vscode-descriptionForeground);
  --cause: var(--vscode-charts-red);
  --cause-back: var(--vscode-diffEditor-removedTextBackground);
  --holds: var(--vscode-charts-green);
}
:root:has(.vscode-dark, .vscode-high-contrast:not(.vscode-high-contrast-light)) { color-scheme: dark }
:root:has(.vscode-light, .vscode-high-contrast-light) { color-scheme: light }
body:not(.text) { padding: 0 }
code { color: inherit; background: none }
[data-place] { cursor: pointer }`;

const tellPlaces = `{
  const editor = acquireVsCodeApi();
  addEventListener("click", ({ target }) => {
    const place = target.closest("[data-place]")?.dataset.place;
    if (place !== undefined) editor.postMessage({ place });
  });
}`;

function textPage({ verdict, headline, text }: Answer): string {
  const rest = text.startsWith(headline) ? text.slice(headline.length).trim() : text;
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8">
    <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
    <title>Talus</title>
    <style>${style}</style>
  </head>
  <body class="text">
    <h1 class="${toneOf(verdict)}">${escaped(headline)}</h1>
    <pre>${withLinks(escaped(rest))}</pre>
  </body>
</html>`;
}

const style = `
h1 { font: 600 1.15em var(--vscode-font-family); margin: 1.2em 0 }
.bad { color: var(--vscode-charts-red) }
.good { color: var(--vscode-charts-green) }
pre { font: var(--vscode-editor-font-size)/1.5 var(--vscode-editor-font-family); white-space: pre-wrap }`;

const withLinks = (html: string): string =>
  html.replaceAll(/[^\s&;()]+\.(?:tla|cfg):\d+(?::\d+)?/g, (place) => `<a href="#" data-place="${place}">${place}</a>`);

const escaped = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;").replaceAll('"', "&quot;");
