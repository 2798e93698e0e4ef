// Shortens the text of an answer for an agent.
import type { Section } from "../../commands/report/index.ts";

/** A numbered step of an explanation. The states of a trace follow empty lines. */
const numberedStep = /^(?=[ \d]{4} ) *\d+ \S/;
/** The room for the line that stands for the omitted ones. */
const noteLength = 50;

/**
 * Shortens a text to about `maxLength` characters. The essential sections stay whole, even if they exceed that. The
 * others share the remaining room, and lose whole lines from their middle.
 */
export function shortenAnswer(sections: readonly Section[], maxLength: number): string {
  const others = sections.filter(({ kind }) => kind !== "essential");
  let room = maxLength - sections.reduce((sum, { kind, text }) => sum + (kind === "essential" ? text.length : 0), 0);
  // The short sections go first, so that the long ones get the room that they leave.
  const shortened = new Map<Section, string>();
  for (const section of others.sort((a, b) => a.text.length - b.text.length)) {
    const { text, kind } = section;
    const body = text.trim();
    const lines = withoutMiddle(body.split("\n"), room / (others.length - shortened.size), kind === "titled");
    const short = text.replace(body, () => lines.join("\n"));
    shortened.set(section, short);
    room -= short.length;
  }
  return sections
    .map((section) => shortened.get(section) ?? section.text)
    .join("")
    .trim();
}

const lengthOf = (lines: readonly string[]): number => lines.reduce((sum, line) => sum + line.length + 1, 0);

/** Keeps a section's title, and as many of its first and last lines as fit. It cuts between steps where it can. */
function withoutMiddle(lines: readonly string[], room: number, hasTitle: boolean): readonly string[] {
  if (lengthOf(lines) <= Math.max(room, noteLength)) return lines;
  const startsStep = (i: number): boolean => lines[i - 1] === "" || numberedStep.test(lines[i]);
  const fitting = (part: readonly string[], length: number): number => {
    let count = 0;
    for (let used = 0; count < part.length && used + part[count].length < length; count++)
      used += part[count].length + 1;
    return count;
  };
  let end = Math.max(hasTitle ? 1 : 0, fitting(lines, (room - noteLength) / 2));
  const lastHead = lines.slice(0, end + 1).findLastIndex((_, i) => startsStep(i));
  if (lastHead > 0) end = lastHead;
  const head = lines.slice(0, end);
  const tail = lines.slice(lines.length - fitting(lines.slice(end).reverse(), room - noteLength - lengthOf(head)));
  const firstHead = tail.findIndex((_, i) => startsStep(lines.length - tail.length + i));
  const kept = tail.slice(Math.max(0, firstHead));
  const count = lines.length - head.length - kept.length;
  if (count === 0) return lines;
  return [
    ...head,
    `(${count.toLocaleString("en")} ${count === 1 ? "line" : "lines"} omitted; see answer.txt)`,
    ...kept,
  ];
}
