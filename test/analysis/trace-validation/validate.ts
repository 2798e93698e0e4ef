import { exitCodeOf } from "../../../src/commands/answer/index.ts";
import { trace, type TraceOptions } from "../../../src/commands/api/index.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";

/** A spec body for most tests: the processes "a" and "b" enter and leave a room that holds one of them. */
export const door = `VARIABLE inside
Init == inside = {}
Enter(p) == inside = {} /\\ inside' = {p}
Leave(p) == p \\in inside /\\ inside' = {}
Next == \\E p \\in {"a", "b"} : Enter(p) \\/ Leave(p)
`;

/** The text of a log, or its lines as values that are written as JSON. */
export type Log = string | readonly unknown[];

/** The options of `trace`, and additional text for the configuration. */
export type Settings = Partial<TraceOptions> & { readonly config?: string };

/** Validates logs, named log1, log2..., against the body of a module. `outcome` is the exit code followed by the codes
 *  of the diagnostics, as in "0 W770". `text` has their messages and the output. */
export async function validate(body: string, logs: readonly Log[], { config = "", ...options }: Settings = {}) {
  const texts = logs.map((log) => (typeof log === "string" ? log : log.map((line) => JSON.stringify(line)).join("\n")));
  const files = Object.fromEntries(texts.map((text, i) => [`log${i + 1}`, text]));
  const spec = {
    "M.tla": `---- MODULE M ----\nEXTENDS Integers, TLC\n${body}\n====`,
    "M.cfg": `INIT Init NEXT Next ${config}`,
  };
  const model = readModel({ spec: "M.tla" }, memoryHost({ ...spec, ...files }, diskHost()));
  const answer = await trace(model, { logs: Object.keys(files), ...options });
  return {
    answer,
    outcome: [exitCodeOf(answer), ...answer.warnings.map(({ code }) => code)].join(" "),
    text: [...answer.warnings.map(({ message }) => message), toText(answer, { color: false, width: 100 })].join("\n"),
  };
}
