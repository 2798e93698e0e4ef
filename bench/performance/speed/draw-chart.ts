import { geometricMean } from "../../geometric-mean.ts";
import type { Figure, Peer } from "./chart-figures.ts";

export const chartFile = "docs/public/speed.svg";

const subjects: Readonly<Record<Peer, string>> = {
  TLC: "models of the TLA+ Examples",
  Apalache: "command lines of Apalache's users",
};

const [width, height, margin] = [700, 262, 20];
const bar = { left: 120, longest: 480, height: 22 };

interface Panel {
  readonly heading: string;
  readonly bars: readonly { readonly name: string; readonly seconds: number; readonly colour: string }[];
}

/** Returns the README's chart as SVG: for each peer, a bar for plain `check` and one for the peer, all on one scale. */
export function drawChart(figuresOf: (peer: Peer) => readonly Figure[]): string {
  const panels = (["TLC", "Apalache"] as const).map((peer) => panelOf(peer, figuresOf(peer)));
  const scale = bar.longest / Math.max(...panels.flatMap(({ bars }) => bars.map(({ seconds }) => seconds)));
  const title = "Time to a verdict on two cores";
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" font-family="Helvetica, Arial, sans-serif" font-size="14" fill="#1f2328">`,
    `<title>${title}</title>`,
    `<rect width="${width}" height="${height}" rx="8" fill="#ffffff"/>`,
    `<text x="${margin}" y="32" font-size="18" font-weight="bold">${title}</text>`,
    `<text x="${margin}" y="52" font-size="12" fill="#59636e">Geometric mean of single runs, on models that guided development. Shorter is better.</text>`,
    ...panels.flatMap((panel, i) => drawPanel(panel, 86 + 94 * i, scale)),
    "</svg>\n",
  ].join("\n");
}

/** The means leave out a model without an answer of `check`, and the heading says so. */
function panelOf(peer: Peer, figures: readonly Figure[]): Panel {
  const answered = figures.flatMap(({ peerSeconds, checkSeconds }) =>
    checkSeconds === null ? [] : [{ peerSeconds, checkSeconds }],
  );
  if (answered.length === 0) throw new Error(`check gives ${peer}'s answer on no model`);
  const faster = answered.filter(({ peerSeconds, checkSeconds }) => checkSeconds < peerSeconds).length;
  const open = figures.length - answered.length;
  const omission = open === 0 ? "" : ` (${open} left out: no matching verdict)`;
  return {
    heading: `${figures.length} ${subjects[peer]}: Talus is faster on ${faster}${omission}`,
    bars: [
      { name: "talus check", seconds: geometricMean(answered.map((one) => one.checkSeconds)), colour: "#3451b2" },
      { name: peer, seconds: geometricMean(answered.map((one) => one.peerSeconds)), colour: "#9aa4af" },
    ],
  };
}

function drawPanel({ heading, bars }: Panel, top: number, scale: number): readonly string[] {
  return [
    `<text x="${margin}" y="${top}">${heading}</text>`,
    ...bars.flatMap(({ name, seconds, colour }, i) => {
      const [y, length] = [top + 12 + (bar.height + 6) * i, Math.round(seconds * scale)];
      return [
        `<text x="${bar.left - 10}" y="${y + 16}" text-anchor="end" font-weight="bold">${name}</text>`,
        `<rect x="${bar.left}" y="${y}" width="${length}" height="${bar.height}" fill="${colour}"/>`,
        `<text x="${bar.left + length + 8}" y="${y + 16}">${seconds.toFixed(1)} s</text>`,
      ];
    }),
  ];
}
