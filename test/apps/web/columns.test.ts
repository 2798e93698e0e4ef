// How the trace viewer groups variables into tables.
import { expect, test } from "vitest";
import { pageOfTrace } from "../../../src/commands/report/index.ts";
import { layoutVariables, pathOf } from "../../../src/apps/web/trace/columns.ts";
import { placeText } from "../../../src/core/trace/index.ts";
import { scripted } from "../../analysis/explain/explained.ts";

const spec = String.raw`---- MODULE M ----
(* --algorithm a
variables shared = 0;
process Main = 0 variables count = 0; begin m: count := 1; end process;
process Helper \in {1, 2} variables own = 0; begin h: own := 1; end process;
process Idle = 3 begin i: skip; end process;
end algorithm; *)
====`;

test("each kind of PlusCal process has a table with pc and its own variables", () => {
  // the trace takes the steps labelled m and h
  const { model, trace } = scripted({ "M.tla": spec, "M.cfg": "SPECIFICATION Spec" }, "M.tla", "m h");
  const { tables, others } = layoutVariables(trace, [], pageOfTrace(model, trace, "").locals);
  const cells = tables.map((table) =>
    table.variables
      .flatMap((variable) =>
        table.keys.map((key) => placeText(trace.variables[variable], pathOf(table, variable, key))),
      )
      .join(" "),
  );
  // Main is a single process, so `count` is not a function; Idle declares no variables
  expect(cells).toEqual(["pc[0] count", "pc[1] pc[2] own[1] own[2]", "pc[3]"]);
  expect(others.map((variable) => trace.variables[variable])).toEqual(["shared"]);
});
