import type { Query } from "../../runner/stage.ts";

/** Whether a query gets a search for its goals. `talus tlc`, a part of another run and a mutant do without. */
export const seeksGoals = ({ model, options }: Query): boolean =>
  options.answersAsTlc !== true && options.besideOthers !== true && model.request.mutation === undefined;
