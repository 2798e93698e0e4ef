import type { TlaModuleOptions } from "./to-tla-module.ts";
import { commentText, definitionLines, moduleScope, stateSequence, undeclaredModelValues } from "./to-tla-module.ts";
import type { Trace } from "./trace.ts";

/** A module that states an infinite behaviour as the sequence `TraceStates` and the place `TraceLoop` where it goes on
 *  after the last state, and whose specification `TraceSpec` has that behaviour only, so that TLC finds the property
 *  violated: SPECIFICATION TraceSpec, PROPERTY the property, with the constants of the spec. A variable of the module
 *  counts the places, since a state may occur at several of them. */
export function toTlaLasso(trace: Trace, loop: number, options: TlaModuleOptions): string {
  const constants = undeclaredModelValues(trace, options.declared);
  const states = stateSequence(trace);
  const { own, imports, length } = moduleScope(trace, options, states);
  const title = ` MODULE ${options.moduleName} `;
  const stops = loop === trace.states.length - 1;
  const variables = `<<${[...trace.variables, own("tracePlace")].join(", ")}>>`;
  return [
    `${"-".repeat(20)}${title}${"-".repeat(20)}`,
    `(* ${commentText(options.finding)}`,
    `   To confirm this with TLC, use`,
    `     SPECIFICATION ${own("TraceSpec")}   CHECK_DEADLOCK FALSE`,
    `   and the property, in place of those settings in the model of ${options.specName}. *)`,
    ...imports,
    "",
    ...definitionLines(options.definitions),
    ...(constants.length === 0 ? [] : [`CONSTANTS ${constants.join(", ")} \\* model values: set each to itself`, ""]),
    `VARIABLE ${own("tracePlace")}`,
    "",
    `${own("TraceStates")} ==`,
    ...states,
    "",
    `(* After the last state ${stops ? "the behaviour stutters forever" : `the behaviour loops back to state ${loop + 1}`}. *)`,
    `${own("TraceLoop")} == ${loop + 1}`,
    `${own("TraceAfter")}(${own("i")}) == IF ${own("i")} < ${length} THEN ${own("i")} + 1 ELSE ${own("TraceLoop")}`,
    "",
    `${own("TraceInit")} ==`,
    ...(options.init === null ? [] : [`  /\\ ${options.init}`]),
    ...trace.variables.map((name) => `  /\\ ${name} = ${own("TraceStates")}[1].${name}`),
    `  /\\ ${own("tracePlace")} = 1`,
    `${own("TraceNext")} ==`,
    ...(stops ? [`  /\\ ${own("tracePlace")} < ${length}`] : []),
    ...(options.next === null ? [] : [`  /\\ ${options.next}`]),
    ...trace.variables.map(
      (name) => `  /\\ ${name}' = ${own("TraceStates")}[${own("TraceAfter")}(${own("tracePlace")})].${name}`,
    ),
    `  /\\ ${own("tracePlace")}' = ${own("TraceAfter")}(${own("tracePlace")})`,
    "",
    `${own("TraceSpec")} == ${own("TraceInit")} /\\ [][${own("TraceNext")}]_${variables} /\\ WF_${variables}(${own("TraceNext")})`,
    "=".repeat(40 + title.length),
    "",
  ].join("\n");
}
