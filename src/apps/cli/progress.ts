import { paintFor } from "../../core/diagnostic/index.ts";
import { epochMilliseconds, repeatEvery } from "../../runtime/clock.ts";
import { formatCount, formatLargeCount, plural } from "../../base/format-count.ts";
import type { Reporter, StateProgress, StepProgress } from "../../commands/api/options.ts";

/** A reporter that writes to a person; `end` leaves the terminal clean and must be called before anything else is
 *  printed. Steps that are reported afterwards are not shown. */
export interface Progress extends Reporter {
  /** Tells a sentence, and begins all later ones with it. Absent where each line stays on the screen. */
  readonly pin?: (sentence: string) => void;
  end(): void;
}

export interface ProgressOptions {
  /** The bound on the steps; null if the command does not advance by steps. */
  readonly length: number | null;
  readonly color: boolean;
  readonly write: (text: string) => void;
  /** Writes over the last line. */
  readonly overwrite: (text: string) => void;
  readonly now: () => number; // milliseconds
  readonly startedAt: number;
  /** Columns of the terminal now. */
  readonly width: () => number;
}

/** Shows nothing: `--json` and `--quiet`. */
export const noProgress: Progress = { step: () => {}, note: () => {}, end: () => {} };

/** One status line that is written over, for a terminal; its seconds go on while a step takes long. */
export function liveProgress(options: ProgressOptions): Progress {
  const paint = paintFor(options.color);
  const running: Running = new Map();
  let checked = -1;
  let shownAt = -Infinity;
  const show = (): void => {
    if (running.size === 0) return;
    shownAt = options.now();
    const line = statusLine([...running.values()], checked, options);
    options.overwrite(paint.note(fitted(line, options.width() - 1)));
  };
  const stopTimer = repeatEvery(0.5, show);
  let ended = false;
  return {
    step(progress) {
      if (ended) return;
      update(running, progress);
      checked = checkedAfter(checked, running, progress);
      if (options.now() - shownAt >= 100) show();
    },
    note: (text) => options.overwrite(`${text}\n`),
    end() {
      stopTimer();
      if (!ended && shownAt > -Infinity) options.overwrite("");
      ended = true;
    },
  };
}

/** Shortens a status line to `columns`. It first loses the count of generated states, and then whole parts from the
 *  right, the time last. A single part is cut between words. */
function fitted(line: string, columns: number): string {
  const parts = line.split(" · ");
  const isTooLong = (): boolean => parts.join(" · ").length > columns;
  const isTime = (part: string): boolean => /^[\d.]+ s$/.test(part);
  const generated = parts.findIndex((part) => part.endsWith(" states generated"));
  if (isTooLong() && generated >= 0 && parts.some((part) => part.includes(" distinct"))) parts.splice(generated, 1);
  while (isTooLong() && parts.length > 1) {
    const last = parts.findLastIndex((part, i) => i > 0 && !isTime(part));
    parts.splice(last, 1); // -1, for the time, removes it
  }
  return isTooLong() ? parts[0].slice(0, Math.max(0, parts[0].lastIndexOf(" ", columns))) : parts.join(" · ");
}

/** So many finished steps have a line each; later ones at most every second, for a search may have 100,000 of them. */
const linesOfSteps = 30;

/** A line for each finished step, and one every half minute inside a long step, for pipes and logs. */
export function lineProgress(options: ProgressOptions): Progress {
  const running: Running = new Map();
  let checked = -1;
  const stopTimer = repeatEvery(30, () => {
    const all = [...running.values()];
    if (all.length === 0) return;
    const line = statusLine(
      all.map((one) => ({ ...one, done: false })),
      checked,
      options,
    );
    const where = all.every(({ done }) => done) ? "running after" : "at";
    options.write(`still ${all[0].engine === undefined ? where : "running:"} ${line}\n`);
  });
  let ended = false;
  let lines = 0;
  let finished = -1; // several engines finish the same step
  let writtenAt = -Infinity;
  return {
    step(progress) {
      if (ended) return;
      update(running, progress);
      checked = checkedAfter(checked, running, progress);
      if (running.size === 0) finished = -1; // the next model of a sweep
      if (progress.ended === true || (progress.engine !== undefined && progress.depth <= finished)) return;
      if (progress.done !== true || (lines >= linesOfSteps && options.now() - writtenAt < 1000)) return;
      lines++;
      finished = progress.depth;
      writtenAt = options.now();
      options.write(`${describe(progress, options.length)}\n`);
    },
    note: (text) => options.write(`${text}\n`),
    end() {
      stopTimer();
      ended = true;
    },
  };
}

/** The latest progress of each running engine, in the order of their first reports. */
type Running = Map<string | undefined, StepProgress>;

function update(running: Running, progress: StepProgress): void {
  // only the latest plan holds
  if (progress.plan !== undefined)
    for (const [engine, one] of running) running.set(engine, { ...one, plan: undefined });
  if (progress.ended === true) running.delete(progress.engine);
  else
    running.set(progress.engine, {
      ...progress,
      forecast: progress.forecast === undefined ? running.get(progress.engine)?.forecast : progress.forecast,
    });
}

/** Returns the depth up to which all behaviours are checked, after this report; -1 if there is none. */
function checkedAfter(checked: number, running: Running, { done, depth, unit = "step" }: StepProgress): number {
  if (running.size === 0) return -1; // the next model of a sweep
  return done === true && unit === "step" ? Math.max(checked, depth) : checked;
}

/** Says what is known, what the leading engine does, and its forecast. A narrow terminal loses the other engines first,
 *  and then what is known. A command with only one engine shows its counts. */
function statusLine(running: readonly StepProgress[], checked: number, options: ProgressOptions): string {
  const seconds = (options.now() - options.startedAt) / 1000;
  const plan = running.find((one) => one.plan !== undefined)?.plan;
  const leader = running.find(({ engine }) => engine === plan?.leader) ?? running[0];
  if (leader.engine === undefined) return describe({ ...leader, seconds }, options.length);
  const depth = checked < 0 ? [] : [`checked to step ${checked}`];
  const known = plan?.awaits === "a shorter trace" ? ["error found, seeking a shorter trace"] : depth;
  const { forecast } = leader;
  const work = [activityOf(leader)];
  if (forecast?.trend === "converging" && seconds >= secondsWithoutForecast && leader.cycles === undefined)
    work.push(`about ${durationText(forecast.seconds / forecast.threads)} left`);
  const others = running.length === 1 ? [] : [plural(running.length - 1, "more engine")];
  const line = (...parts: readonly string[]): string => [...parts, `${seconds.toFixed(0)} s`].join(" · ");
  const longer = [line(...known, ...work, ...others), line(...known, ...work)];
  return longer.find(({ length }) => length < options.width()) ?? line(...work);
}

/** Says what an engine of a portfolio is doing. */
function activityOf({ engine, states, search, cycles, diagram, depth, unit }: StepProgress): string {
  if (engine === "explore") {
    const count = `${compact(states?.distinct ?? 0)} states`;
    if (cycles !== undefined) return `${cyclesText(cycles)} in ${count}`;
    return search === "compiling"
      ? `compiling the spec (${count})`
      : `exploring (${count}${search ? ", compiled" : ""})`;
  }
  if (engine === "walks") return `guided search (${compact(states?.generated ?? 0)} states)`;
  if (engine === "diagrams") return `decision diagram (${formatLargeCount(diagram?.states ?? 0)} states)`;
  if (engine === "bounded") return `bounded search at step ${depth}`;
  if (engine === "chained") return `seeking deep errors (layer ${depth})`;
  return unit === "frame" ? `seeking a proof (frame ${depth})` : "seeking a proof";
}

const cyclesText = ({ property, done, total }: NonNullable<StepProgress["cycles"]>): string =>
  `checking ${property}${total === 1 ? "" : ` (part ${done + 1} of ${total})`}`;

const compact = (count: number): string => new Intl.NumberFormat("en", { notation: "compact" }).format(count);

function describe(progress: StepProgress, length: number | null): string {
  if (progress.states !== undefined) return describeStates(progress, progress.states);
  if (progress.diagram !== undefined) {
    const { states, nodes } = progress.diagram;
    const detail = progress.phase ?? `${formatCount(nodes)} nodes`;
    return `${formatLargeCount(states)} states · ${detail} · ${progress.seconds.toFixed(1)} s`;
  }
  if (progress.unit === "mutant" || progress.unit === "explanation")
    return `${progress.phase} · ${progress.seconds.toFixed(1)} s`;
  if (progress.unit === "line") return `line ${progress.depth} · ${progress.seconds.toFixed(1)} s`;
  const { unit = "step", depth } = progress;
  const step = length === null ? [] : [`step ${depth} of ${length}`];
  const parts = unit === "step" ? step : [`${unit} ${depth}`];
  if (progress.done === true) parts.push("no error");
  else if (progress.phase !== undefined) parts.push(progress.phase);
  parts.push(
    `${progress.seconds.toFixed(1)} s`,
    `${formatCount(progress.terms)} ${progress.terms === 1 ? "term" : "terms"}`,
  );
  if (progress.solver !== undefined) parts.push(progress.solver);
  return parts.join(" · ");
}

/** Nobody needs a forecast of a shorter search. */
const secondsWithoutForecast = 3;

/** Progress of a search through states, which has no bound to come near to. */
function describeStates(
  { depth, seconds, phase, engine, forecast, search, cycles }: StepProgress,
  { generated, distinct, queue }: StateProgress,
): string {
  // of random walks
  if (phase !== undefined) return `${phase} · ${formatCount(generated)} states generated · ${seconds.toFixed(1)} s`;
  if (cycles !== undefined)
    return `${cyclesText(cycles)} · ${formatCount(distinct)} distinct · ${seconds.toFixed(1)} s`;
  const step = `step ${depth}${search === undefined ? "" : ` (${search})`}`;
  if (engine !== undefined && forecast?.trend === "converging" && seconds >= secondsWithoutForecast) {
    const rest = forecastText({ states: forecast.states, seconds: forecast.seconds / forecast.threads });
    return `${step} · ${formatCount(distinct)} distinct · forecast: ${rest} left · ${seconds.toFixed(1)} s`;
  }
  const rate = seconds > 0 ? ` (${formatCount(Math.round(distinct / seconds))}/s)` : "";
  return [
    step,
    `${formatCount(generated)} states generated`,
    `${formatCount(distinct)} distinct${rate}`,
    `${formatCount(queue)} queued`,
    `${seconds.toFixed(1)} s`,
  ].join(" · ");
}

/** Progress as sentences, for a client that shows them in its own way. Work that reports no steps, such as an
 *  evaluation, gets a sentence every second. */
export function toldProgress(length: number, tell: (sentence: string) => void): Progress {
  const now = epochMilliseconds;
  const startedAt = now();
  let toldAt = startedAt;
  let pinned = "";
  const write = (text: string): void => {
    if (text.trim() === "") return;
    toldAt = now();
    tell(pinned + text.trim());
  };
  const pin = (sentence: string): void => {
    write(sentence);
    pinned = `${sentence} `;
  };
  const live = liveProgress({ length, color: false, write, overwrite: write, now, startedAt, width: () => 200 });
  const stopTimer = repeatEvery(0.5, () => {
    if (now() - toldAt >= 1000) write(`running · ${((now() - startedAt) / 1000).toFixed(0)} s`);
  });
  const end = (): void => {
    stopTimer();
    live.end();
  };
  return { ...live, pin, end };
}

/** Formats the predicted size and duration of a search, as in `8.3M states, 2 min`. A forecast is rough, so the numbers
 *  are rounded. */
export function forecastText({ states, seconds }: { readonly states: number; readonly seconds: number }): string {
  return `${compact(states)} states, ${durationText(seconds)}`;
}

function durationText(seconds: number): string {
  if (seconds < 90) return `${Math.max(1, Math.round(seconds))} s`;
  if (seconds < 90 * 60) return `${Math.round(seconds / 60)} min`;
  return `${Math.round(seconds / 3600)} h`;
}
