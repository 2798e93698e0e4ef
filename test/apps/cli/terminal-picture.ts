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

const [size, line, margin] = [14, 20, 20];

/** Renders terminal output, with its colour escape sequences, as an SVG. */
export function terminalPicture(text: string): string {
  const escaped = text.trimEnd().replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  const lines = escaped.split("\n");
  const plain = text.split("\n").map((part) => part.replaceAll(/\u001b\[[\d;]*m/g, ""));
  const width = Math.ceil(Math.max(...plain.map((part) => part.length)) * size * 0.602) + 2 * margin;
  const height = lines.length * line + 2 * margin;
  const rows = lines.map((part, i) => {
    const colored = part.replace(
      /\u001b\[([\d;]+)m(.*?)\u001b\[0m/g,
      (_, tone: string, inner: string) => `<tspan fill="${colors[tone]}">${inner}</tspan>`,
    );
    return `<text x="${margin}" y="${margin + (i + 0.75) * line}">${colored}</text>`;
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
