import { isStackOverflow } from "../../base/is-stack-overflow.ts";
import type { Checked, CommandName } from "../answer/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import { cutCauses } from "../../runtime/cut-causes.ts";
import { mapFindings } from "../../semantics/verdict/evidence.ts";
import { unknownVerdict } from "../../semantics/verdict/verdict.ts";
import { answerOf } from "../runner/answer/answer-of.ts";
import { refused } from "../runner/answer/refused.ts";
import { begin } from "../task/run.ts";

/** Makes a command answer `unknown` if it overflows the call stack. The library needs this because it runs on its
 *  caller's stack; on the command line, the supervisor does the same. */
export function withinStack<Rest extends unknown[], Result>(
  name: CommandName,
  command: (model: Model, ...rest: Rest) => Promise<Result>,
): (model: Model, ...rest: Rest) => Promise<Result | Checked> {
  return async (model, ...rest) => {
    const run = begin({});
    try {
      return await command(model, ...rest);
    } catch (error) {
      if (!isStackOverflow(error)) throw error;
      const { detail, reason } = cutCauses.incomplete;
      return answerOf(mapFindings(refused(name, model, [], run), () => unknownVerdict(detail, -1, reason)));
    }
  };
}
