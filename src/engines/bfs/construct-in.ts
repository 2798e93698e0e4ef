import type { Problem } from "../../core/ir/ir.ts";
import type { Asymmetry } from "../../semantics/evaluator/index.ts";

/** Names what has broken a symmetry: `the CHOOSE in 'Priority'`; a constant is named already. */
export function constructIn({ program }: Problem, { construct, span }: Asymmetry): string {
  if (construct.startsWith("'")) return construct;
  const around = program.definitions.filter(
    ({
      body: {
        span: { file, start, end },
      },
    }) => file === span.file && start <= span.start && span.end <= end,
  );
  const nearest = around.sort((a, b) => b.body.span.start - a.body.span.start).at(0);
  return `${construct}${nearest === undefined ? "" : ` in '${nearest.name}'`}`;
}
