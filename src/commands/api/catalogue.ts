import { catalogue as configCatalogue } from "../../frontend/config/catalogue.ts";
import type { Catalogue } from "../../core/diagnostic/diagnostic.ts";
import { engineCatalogue } from "../../semantics/verdict/catalogue.ts";
import { evaluationCatalogue } from "../../semantics/evaluator/catalogue.ts";
import { generateCatalogue } from "../../frontend/generate/catalogue.ts";
import { jobCatalogue } from "../jobs/catalogue.ts";
import { lowerCatalogue } from "../../frontend/lower/catalogue.ts";
import { levelCatalogue } from "../../frontend/lower/level-catalogue.ts";
import { modelCatalogue } from "../../frontend/model/catalogue.ts";
import { moduleCatalogue } from "../../frontend/module/catalogue.ts";
import { plusCalCatalogue } from "../../frontend/pluscal/catalogue.ts";
import { proofCatalogue } from "../../proofs/catalogue.ts";
import { quintCatalogue } from "../../frontend/quint/catalogue.ts";
import { runCatalogue } from "../task/catalogue.ts";
import { syntaxCatalogue } from "../../frontend/syntax/catalogue.ts";
import { valueFlowCatalogue } from "../../frontend/value-flow/catalogue.ts";
import { suiteCatalogue } from "../suite/catalogue.ts";
import { stepCatalogue } from "./step-catalogue.ts";
import { premiseCatalogue } from "../stages/goals/catalogue.ts";

/** Every diagnostic that a command can report, by its code. */
export const apiCatalogue: Catalogue = {
  ...syntaxCatalogue,
  ...plusCalCatalogue,
  ...moduleCatalogue,
  ...lowerCatalogue,
  ...configCatalogue,
  ...generateCatalogue,
  ...valueFlowCatalogue,
  ...levelCatalogue,
  ...evaluationCatalogue,
  ...engineCatalogue,
  ...modelCatalogue,
  ...quintCatalogue,
  ...proofCatalogue,
  ...runCatalogue,
  ...premiseCatalogue,
  ...stepCatalogue,
  ...suiteCatalogue,
  ...jobCatalogue,
};
