import type { CommandName } from "../../answer/index.ts";
import type { ModelRequest } from "../../frontend/model/index.ts";
import type { Settings } from "./settings.ts";

/** The sources of the model. `induct` has its invariants from `--inv`: there they do not belong to the model. */
export function requestOf(command: CommandName, settings: Settings): ModelRequest {
  const {
    spec,
    config,
    libraries,
    constants: given,
    sweep,
    init,
    next,
    invariants,
    temporal,
    constantInit,
    deadlock,
  } = settings;
  const constants = [...given, ...(sweep[0] ?? [])]; // a model with an error has it with other values, too
  return {
    spec,
    libraries,
    ...(config === null ? {} : { config }),
    ...(constants.length === 0 ? {} : { constants }),
    ...(init === null ? {} : { init }),
    ...(next === null ? {} : { next }),
    ...(invariants === null || command === "induct" ? {} : { invariants }),
    ...(temporal === null ? {} : { properties: temporal }),
    ...(constantInit === null ? {} : { constantInit }),
    ...(settings.typedItf ? { typedItf: true } : {}),
    ...(deadlock ? {} : { deadlock: false }),
  };
}
