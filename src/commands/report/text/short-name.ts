import type { NamedExpr } from "../../../core/ir/ir.ts";

/** The length of the longest conjunction that is repeated after the verdict. */
const maxLength = 24;

/** Stands for a longer one in a formula. */
export const standIn = "Candidate";

/** Returns the name of the candidate for the lines below the verdict, which has spelled it out. */
export const shortName = ({ name }: NamedExpr): string => (name.length > maxLength && /\W/.test(name) ? standIn : name);
