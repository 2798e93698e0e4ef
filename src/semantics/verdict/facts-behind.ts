// Checkpoints, summaries of an induction, and the job answers of earlier releases store a warning in place of its fact.
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import type { Fact } from "./fact.ts";

/** Returns the facts that stored warnings report. A bad prefix is not among them, so it is sought again. */
export const factsBehind = (warnings: readonly Diagnostic[]): readonly Fact[] => warnings.flatMap(factBehind);

function factBehind({ code, message, span }: Diagnostic): readonly Fact[] {
  switch (code) {
    case "W601":
      return [{ kind: "lack", of: "initial state", span }];
    case "W602":
      return [{ kind: "lack", of: "initial state within the constraints", span }];
    case "W606": {
      const within = /within (.+?), so /.exec(message)?.[1] ?? null;
      const names = /(?:: |, so )(?:no lasso can violate )?(.+?)(?: could not be violated)?$/.exec(message)?.[1];
      return [{ kind: "lack", of: "fair behaviour", names: names?.split(", ") ?? [], within, span }];
    }
    case "W630":
      return [{ kind: "refuted circuit", message: message.replace(/^.*?, because /, "") }];
    case "W717": {
      const [, engine = "an engine", reason = message] = /encoding of '(.*?)': (.*)/s.exec(message) ?? [];
      return [{ kind: "refuted encoding", engine, message: reason }];
    }
    default:
      return [];
  }
}
