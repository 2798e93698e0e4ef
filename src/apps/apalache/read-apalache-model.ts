import { existsSync } from "node:fs";
import { noSpan } from "../../base/span.ts";
import { levelText } from "../../commands/api/apalache-queries.ts";
import { modelDiagnostic } from "../../frontend/model/catalogue.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";
import { type Model, type ModelRequest, pose } from "../../frontend/model/index.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import type { ApalacheRequest } from "./arguments.ts";
import type { InvariantFilter } from "./tuning.ts";

/** Stands in for a configuration, so that neither SPEC.cfg nor MCSPEC.tla is picked up. */
const noConfig = "(no configuration).cfg";

/** Reads the model that Apalache would check. TLC's deadlock check is off: `findOutcome` checks Apalache's notion. */
export function readApalacheModel(request: ApalacheRequest): Model {
  const model = readWith(request, request.config);
  // Apalache read SPEC.cfg by default until 0.25. Later versions reject such a line, so it has no other meaning.
  const path = `${request.spec.replace(/\.tla$/, "")}.cfg`;
  if (request.config !== undefined || onlyParses(request) || !existsSync(path) || !lacksConstants(model)) return model;
  const configured = readWith(request, path);
  return { ...configured, diagnostics: [modelDiagnostic("W765", { path }, noSpan), ...configured.diagnostics] };
}

const onlyParses = ({ command }: ApalacheRequest): boolean => command === "parse" || command === "typecheck";

const lacksConstants = (model: Model): boolean =>
  pose(model, { traceInvariants: true }).diagnostics.some(({ code }) => code === "E390");

function readWith(request: ApalacheRequest, config: string | undefined): Model {
  const { spec, libraries, constantInit, invariants, properties } = request;
  const host = memoryHost({ [noConfig]: "CHECK_DEADLOCK TRUE" }, diskHost());
  const files: ModelRequest = {
    spec,
    libraries,
    config: config ?? noConfig,
    pluscal: "translation",
    dialect: "apalache",
  };
  if (onlyParses(request)) return readModel(files, host);
  const init = request.init ?? (config === undefined ? "Init" : undefined);
  const next = request.next ?? (config === undefined ? "Next" : undefined);
  const checks = { init, next, constantInit, invariants, properties, deadlock: false };
  const model = readModel({ ...files, ...checks, typedItf: true, unrestricted: true, primedInit: true }, host);
  const configured = model.config?.invariants.map(({ text }) => text) ?? [];
  // The configured invariants are copied to the request, because only there may they be action or trace invariants.
  return { ...model, request: { ...model.request, invariants: invariants ?? configured } };
}

/** Returns the model with each state and action invariant required only at the steps that the filter selects. The
 *  invariants keep their order. */
export function withInvariantFilter(model: Model, filter: InvariantFilter | null): Model {
  if (filter === null) return model;
  const invariants = model.request.invariants?.map((name) => {
    const definition = model.lowered?.find(name);
    if (definition == null || definition.parameters.length > 0) return name;
    const isAction = definition.level === 2;
    // TLCGet("level") is 1 in an initial state, and in a step it is the level of the step's first state
    const levels = isAction ? filter.action : filter.state.map((step) => step + 1);
    return `IF ${levelText} \\in {${levels.join(", ")}} THEN ${name} ELSE TRUE`;
  });
  return readModel({ ...model.request, invariants }, model.host);
}
