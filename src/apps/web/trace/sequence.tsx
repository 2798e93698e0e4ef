import { inReadingOrder, readableValue, shorten } from "../../../core/trace/index.ts";
import { ArrowHead } from "./arrow-head.tsx";
import { type Filter, showsProcess } from "./filter.ts";
import { useKeepInView } from "./keep-in-view.ts";
import type { Ends, Message } from "./messages-of.ts";
import type { Processes } from "./processes.ts";
import { nameOf } from "./step-title.ts";
import type { Shown } from "./shown.ts";
import { loopClass, loopText, StepLabel } from "./steps.tsx";

interface Props {
  readonly shown: Shown;
  readonly ends: Ends;
  readonly messages: readonly Message[];
  readonly processes: Processes;
  readonly filter: Filter;
  /** The states that pass the filter. */
  readonly steps: readonly number[];
  readonly at: number;
  readonly onStep: (state: number) => void;
}

/** The style sheet defines `--series-0` to `--series-5`. */
const colorCount = 6;

/** A sequence diagram, with a vertical lane for each process and a row for each step. Coordinates are percentages, so
 *  it fits any width. The label of a message stands in a separate column, where nothing can cover it, in the row of the
 *  sending step and in the colour of its arrow. */
export function Sequence({ shown, ends, messages: all, processes, filter, steps, at, onStep }: Props) {
  const container = useKeepInView(".here", "row", [at, filter, all]);
  const messages = all.filter(({ from, to }) => showsProcess(filter, from) || showsProcess(filter, to ?? from));
  const lanes = processes.names.filter(
    (name) => showsProcess(filter, name) || messages.some(({ from, to }) => from === name || to === name),
  );
  // a visible arrow needs the rows of both its ends, even if the filter hides those steps
  const endpoints = messages.flatMap(({ sent, received }) => [sent ?? 0, received ?? 0]);
  const rows = [...new Set([...steps, ...endpoints])].sort((a, b) => a - b);
  const types = [...new Set(all.map(typeOf))];
  const scale: Scale = {
    lanes,
    rows,
    hasDot: (lane, row) => rows[row] > 0 && processes.byStep[rows[row]].has(lanes[lane]),
    color: (message) => `var(--series-${types.indexOf(typeOf(message)) % colorCount})`,
  };
  if (all.length === 0)
    return <p class="nothing scroll">{`No record has the fields '${ends.sender}' and '${ends.receiver}'.`}</p>;
  return (
    <div class="sequence scroll" ref={container}>
      <div class="heading">
        <span>Step</span>
        <span class="lanes">
          {lanes.map((name) => (
            <strong key={name} title={name}>
              {name}
            </strong>
          ))}
        </span>
        <span>Messages sent</span>
      </div>
      <div class="rows" style={{ "--rows": rows.length }}>
        {rows.map((i) => (
          <button
            type="button"
            key={i}
            class={`${i === at ? "here" : ""} ${i === shown.trace.loop ? "" : loopClass(shown, i)}`}
            onClick={() => onStep(i)}
          >
            <StepLabel shown={shown} index={i} ends={ends} />
            <Labels messages={messages.filter(({ sent }) => (sent ?? 0) === i)} scale={scale} />
          </button>
        ))}
        <svg role="img" aria-label="Messages between processes">
          <defs>
            <ArrowHead />
          </defs>
          {lanes.map((name, lane) => (
            <g key={name} class="process">
              <line x1={center(lanes, lane)} x2={center(lanes, lane)} y1="0" y2="100%" />
              {rows
                .filter((i) => i > 0 && processes.byStep[i].has(name))
                .map((i) => (
                  <circle key={i} cx={center(lanes, lane)} cy={center(rows, rows.indexOf(i))} r={3} />
                ))}
            </g>
          ))}
          {messages.map((message, i) => (
            <Arrow key={i} message={message} scale={scale} at={at} />
          ))}
        </svg>
      </div>
      {shown.trace.loop !== undefined && <p class="loop-text">{loopText(shown)}</p>}
    </div>
  );
}

/** The grid of the diagram. */
interface Scale {
  /** The process of each lane. */
  readonly lanes: readonly string[];
  /** The state of each row. */
  readonly rows: readonly number[];
  /** Whether the process takes part in the step. It is false for a fractional row. */
  hasDot(lane: number, row: number): boolean;
  color(message: Message): string;
}

/** The coordinate of a lane or row; `index` may be fractional. */
const center = (axis: readonly unknown[], index: number): string => `${(100 * (index + 0.5)) / axis.length}%`;

/** Draws a message as two lines that meet at (x, y). The ends (x1, y1) and (x2, y2) count lanes and rows. */
function Arrow({ message, scale, at }: { readonly message: Message; readonly scale: Scale; readonly at: number }) {
  const { from, to, value, received } = message;
  if (to === null) return null;
  const { lanes, rows, hasDot, color } = scale;
  const sent = message.sent ?? 0;
  const x1 = lanes.indexOf(from);
  const y1 = rows.indexOf(sent);
  const receiverLane = lanes.indexOf(to);
  // a message that is lost or in flight stops short of its receiver
  const x2 = received === null ? receiverLane - 0.1 * Math.sign(receiverLane - x1) : receiverLane;
  const y2 = received === null ? y1 + 0.2 : rows.indexOf(received);
  const isCrossed = (lane: number): boolean => (lane - x1) * (lane - x2) < 0;
  const rowAt = (lane: number): number => y1 + ((y2 - y1) * (lane - x1)) / (x2 - x1);
  const hitsDot = lanes.some((_, lane) => isCrossed(lane) && hasDot(lane, rowAt(lane)));
  // An arrow to the sender itself bends sideways. One through another process's dot would look relayed, so it sags.
  const x = center(lanes, (x1 + x2) / 2 + (from === to ? 0.25 : 0));
  const y = center(rows, (y1 + y2) / 2 + (hitsDot ? 0.5 : 0));
  return (
    <g
      class={`message ${received === null ? "open" : ""} ${sent === at || received === at ? "selected" : ""}`}
      style={{ stroke: color(message) }}
    >
      <title>{readableValue(value)}</title>
      <line x1={center(lanes, x1)} y1={center(rows, y1)} x2={x} y2={y} />
      <line x1={x} y1={y} x2={center(lanes, x2)} y2={center(rows, y2)} marker-end="url(#head)" />
    </g>
  );
}

/** The messages of one step, counted by type. */
function Labels({ messages: arrows, scale }: { readonly messages: readonly Message[]; readonly scale: Scale }) {
  // a message that is handled several times has several arrows
  const messages = arrows.filter((arrow, i) => arrows.findIndex(({ value }) => value === arrow.value) === i);
  const types = [...new Set(messages.map(typeOf))];
  return (
    <span class="sent" title={messages.map(({ value }) => readableValue(value)).join("\n")}>
      {types.map((type) => {
        const group = messages.filter((message) => typeOf(message) === type);
        return (
          <span key={type} style={{ color: scale.color(group[0]) }}>
            {type ?? shorten(inReadingOrder(group[0].value), 60)}
            {group.length > 1 && ` ×${group.length}`}
          </span>
        );
      })}
    </span>
  );
}

/** Returns the value of the field with the shortest name that ends in "type" or "kind"; null if there is none. */
function typeOf({ value }: Message): string | null {
  if (typeof value !== "object" || value.kind !== "record") return typeof value === "string" ? value : null;
  const { fields, values } = value;
  const [field] = fields.filter((name) => /(type|kind)$/i.test(name)).sort((a, b) => a.length - b.length);
  return field === undefined ? null : nameOf(values[fields.indexOf(field)]);
}

/** Inputs for the record fields that name a message's sender and receiver. */
export function MessageFields({ ends, onEnds }: { readonly ends: Ends; readonly onEnds: (ends: Ends) => void }) {
  const field = (name: keyof Ends, label: string) => (
    <label>
      {label}{" "}
      <input
        size={8}
        placeholder="by action"
        value={ends[name]}
        onInput={(e) => onEnds({ ...ends, [name]: e.currentTarget.value })}
      />
    </label>
  );
  return (
    <>
      <span class="note">Dashed: not handled</span>
      {field("sender", "Sender field")}
      {field("receiver", "Receiver field")}
    </>
  );
}
