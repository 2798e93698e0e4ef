/** The colours that Talus uses, by the parameters of their escape sequences. */
const colors: Readonly<Record<string, string>> = {
  "1;31": "#ff7b72",
  "1;32": "#7ee787",
  "1;33": "#e3b341",
  "33": "#e3b341",
  "36": "#79c0ff",
  "2": "#8b949e",
  "1": "#ffffff",
};

// In pixels.
const fontSize = 14;
const lineHeight = 20;
const margin = 20;
/** The width of a monospace character, as a fraction of the font size. */
const characterWidth = 0.602;
/** The position of the baseline, as a fraction of the line height. */
const baseline = 0.75;

/** Renders terminal output, with its colour escape sequences, as an SVG. */
export function terminalPicture(text: string): string {
  const escaped = text.trimEnd().replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  const lines = escaped.split("\n");
  const plain = text.split("\n").map((part) => part.replaceAll(/\u001b\[[\d;]*m/g, ""));
  const width = Math.ceil(Math.max(...plain.map((part) => part.length)) * fontSize * characterWidth) + 2 * margin;
  const height = lines.length * lineHeight + 2 * margin;
  const rows = lines.map((part, i) => {
    const colored = part.replace(
      /\u001b\[([\d;]+)m(.*?)\u001b\[0m/g,
      (_, tone: string, inner: string) => `<tspan fill="${colors[tone]}">${inner}</tspan>`,
    );
    return `<text x="${margin}" y="${margin + (i + baseline) * lineHeight}">${colored}</text>`;
  });
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" xml:space="preserve" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}">`,
    "<style>text { font: 14px ui-monospace, Menlo, Consolas, monospace; fill: #c9d1d9; white-space: pre }</style>",
    `<rect width="100%" height="100%" rx="8" fill="#0d1117"/>`,
    ...rows,
    "</svg>",
    "",
  ].join("\n");
}
