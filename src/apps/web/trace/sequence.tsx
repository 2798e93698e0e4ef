import { useState } from "preact/hooks";
import { inReadingOrder, shorten, type Trace } from "../../../core/trace/index.ts";
import { printValue } from "../../../core/value/index.ts";
import { ArrowHead } from "./arrow-head.tsx";
import { type Ends, type Message, messagesOf } from "./messages-of.ts";
import { nameOf, stepTitle } from "./step-title.ts";

const rowHeight = 34;
const lane = 190;
const left = 220;

interface Props {
  readonly trace: Trace;
  readonly ends: Ends;
  readonly at: number;
}

/** Messages as arrows between processes; time goes down, one row for each state. */
export function Sequence({ trace, ends: found, at }: Props) {
  const [ends, setEnds] = useState(found);
  const messages = messagesOf(trace, ends);
  const processes = [...new Set(messages.flatMap(({ from, to }) => [from, to]))].sort();
  const x = (process: string): number => left + lane * (processes.indexOf(process) + 0.5);
  const height = rowHeight * (trace.states.length + 1.5);
  const field = (name: keyof Ends) => (
    <label>
      {name}{" "}
      <input value={ends[name]} onInput={({ currentTarget }) => setEnds({ ...ends, [name]: currentTarget.value })} />
    </label>
  );
  return (
    <div class="sequence">
      <p class="tools">
        Fields of a message: {field("sender")} {field("receiver")}
      </p>
      <div class="drawing">
        <svg width={left + lane * processes.length} height={height} role="img" aria-label="Messages between processes">
          <defs>
            <ArrowHead />
          </defs>
          {processes.map((process) => (
            <g key={process} class="process">
              <text x={x(process)} y={18}>
                {process}
              </text>
              <line x1={x(process)} x2={x(process)} y1={26} y2={height} />
            </g>
          ))}
          {trace.states.map(({ action }, i) => (
            <text key={i} class={`step ${i === at ? "here" : ""}`} x={4} y={rowOf(i) + 4}>
              {`${i + 1} ${stepTitle(action, i, ends)}`.slice(0, 32)}
            </text>
          ))}
          {messages.map((message, i) => (
            <Arrow key={i} message={message} from={x(message.from)} to={x(message.to)} last={trace.states.length} />
          ))}
        </svg>
      </div>
    </div>
  );
}

const rowOf = (state: number): number => rowHeight * (state + 1.5);

function Arrow({
  message: { record, sent, received },
  from,
  to,
  last,
}: {
  readonly message: Message;
  readonly from: number;
  readonly to: number;
  readonly last: number;
}) {
  const y1 = rowOf(sent ?? 0);
  // one that is under way at the end goes half the distance
  const [x2, y2] =
    received === null ? [(from + to) / 2, Math.min(y1 + rowHeight, rowOf(last - 1))] : [to, rowOf(received)];
  return (
    <g class={`message ${received === null ? "open" : ""}`}>
      <title>{printValue(record)}</title>
      <line x1={from} y1={y1} x2={x2} y2={y2} marker-end="url(#head)" />
      <text x={(from + x2) / 2} y={(y1 + y2) / 2 - 4}>
        {kindOf(record)}
      </text>
    </g>
  );
}

/** The type of a message, else its first fields. */
function kindOf(record: Message["record"]): string {
  const ordered = inReadingOrder(record);
  const first = typeof ordered === "object" && ordered.kind === "record" ? ordered : record;
  return /(type|kind)$/i.test(first.fields[0]) ? nameOf(first.values[0]) : shorten(ordered, 24);
}
