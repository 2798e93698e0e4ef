import { mayHave } from "../../core/ir/effects.ts";

/** Such an expression has constant level, but its value changes along a behaviour. A computed key may be "level". */
export const readsPosition = mayHave(["level", "queue", "behaviour", "other"]);
