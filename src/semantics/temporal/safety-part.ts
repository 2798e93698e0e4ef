import { call, junction, literal } from "../../core/ir/build.ts";
import type { Expr, Program } from "../../core/ir/ir.ts";
import { createEvaluator } from "../evaluator/index.ts";
import type { Formula } from "./formula.ts";
import { Translator } from "./translate.ts";

/**
 * Returns the safety property that has the same bad prefixes as a temporal formula. No finite behaviour shows `[]F`, so
 * that is false in the negation: `[](P => []P /\ <>Q)` becomes `~<>(P /\ <>~P)`. Throws as `Translator` does.
 */
export function safetyPart(program: Program, property: Expr): Expr {
  const translator = new Translator(program, createEvaluator(program));
  const shown = (f: Formula): Expr => {
    switch (f.kind) {
      case "literal":
        return f.negated ? call("~", translator.atoms[f.atom].expr) : translator.atoms[f.atom].expr;
      case "and":
      case "or":
        return junction(f.kind, f.items.map(shown));
      case "eventually":
        return { kind: "temporal", operator: "eventually", arguments: [shown(f.body)], span: property.span };
      default:
        return literal(f.kind === "true");
    }
  };
  return call("~", shown(translator.translate(property, false)));
}
