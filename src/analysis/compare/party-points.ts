import { isFinding, noState, type Party } from "./party.ts";
import { faultText } from "./fault.ts";
import { lostStateText } from "./lost-state.ts";
import type { PartyName, Point } from "./point.ts";

/** The name of the point that compares which checks fail. */
export const faultPoint = "what is wrong";

/** The points that every checker has a say in: the verdict, what is wrong, the length of the counterexample, the number
 *  of distinct states. */
export function partyPoints(parties: readonly Party[]): readonly Point[] {
  const known = parties.find((p) => p.name === "enumeration");
  if (known === undefined) return [withoutStates(parties)];
  const reference = known.open;
  const open = [
    ...parties.filter((p) => p.open !== null).map((p) => `${p.name}: ${p.open}`),
    ...(known.verdict === noState ? ["nothing could be compared: no state satisfies Init and the constraints"] : []),
  ];
  const judged = reference === null ? parties.filter((p) => p.open === null) : [];
  const decided = (agree: boolean): boolean | null => (!agree ? false : open.length > 0 ? null : true);
  const note = open.length === 0 ? null : open.join("; ");
  const alike = judged.every(isRightKind);
  const points: Point[] = [
    { what: "verdict", said: said(parties, (p) => p.verdict), agree: decided(alike), note: alike ? note : null },
  ];
  if (parties.some((p) => p.wrong !== null)) {
    const others = judged.filter((p) => !isRight(p)).map((p) => `${p.name} finds ${whatIsWrong(p)}`);
    points.push({
      what: faultPoint,
      said: said(parties, (p) => (p.wrong === null && p.open !== null ? null : whatIsWrong(p))),
      agree: decided(others.length === 0),
      note: others.length === 0 ? null : [...others, `the enumeration finds ${whatIsWrong(known)}`].join(", "),
    });
    points.push({
      what: "states of a shortest trace",
      said: said(parties, (p) => (p.states === null ? null : String(p.states))),
      agree: decided(judged.every(hasRightLength)),
      note: null,
    });
  }
  const counted = judged.filter((p) => p.distinct !== null);
  if (counted.length > 0) {
    const lost = counted.flatMap((p) => (p.lost === undefined ? [] : [lostStateText(p.lost)]));
    const shown = (p: Party): string | null =>
      p.name === "enumeration" ? expectedCounts(counted) : p.distinct === null ? null : String(p.distinct.found);
    points.push({
      what: "distinct states",
      said: said(parties, shown),
      agree: counted.every(({ distinct }) => distinct?.found === distinct?.expected),
      note: lost.length === 0 ? null : lost.join("; "),
    });
  }
  return points;
}

/** Where there are no states to look at, all have to say the same; one alone agrees with nobody. */
function withoutStates(parties: readonly Party[]): Point {
  const alone = parties.length < 2 ? [`only ${parties[0].name} has a result`] : [];
  const open = [...parties.flatMap((p) => (p.open === null ? [] : [`${p.name}: ${p.open}`])), ...alone];
  const same = new Set(parties.map((p) => p.verdict)).size === 1;
  return {
    what: "verdict",
    said: said(parties, (p) => p.verdict),
    agree: open.length > 0 ? null : same,
    note: open.length === 0 ? null : open.join("; "),
  };
}

/** TLC does not count the states at the bound. */
function expectedCounts(counted: readonly Party[]): string {
  return [...new Set(counted.map((p) => p.distinct?.expected ?? 0))].join(" / ");
}

function said(
  parties: readonly Party[],
  text: (p: Party) => string | null,
): Readonly<Partial<Record<PartyName, string>>> {
  return Object.fromEntries(
    parties.flatMap((p) => {
      const shown = text(p);
      return shown === null ? [] : [[p.name, shown] as const];
    }),
  );
}

function whatIsWrong(p: Party): string {
  if (p.name === "enumeration")
    return p.expected.length === 0 ? "nothing" : p.expected.map((f) => faultText(f.wrong)).join(" or ");
  return p.wrong === null ? "nothing" : faultText(p.wrong);
}

function isRightKind(p: Party): boolean {
  if (p.expected.length === 0) return p.wrong === null && (p.verdict === "holds" || p.verdict === noState);
  return p.wrong !== null && p.expected.some((f) => f.wrong.kind === p.wrong?.kind);
}

function isRight(p: Party): boolean {
  const { wrong } = p;
  return wrong === null ? p.expected.length === 0 : p.expected.some((f) => isFinding(wrong, f));
}

function hasRightLength(p: Party): boolean {
  const { wrong, states } = p;
  return wrong === null || states === null
    ? true
    : p.expected.some((f) => isFinding(wrong, f) && f.depth + 1 === states);
}
