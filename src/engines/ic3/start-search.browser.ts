import { InternalError } from "../../base/invariant.ts";

// A browser runs IC3 in one thread.
export const startSearch = (): never => {
  throw new InternalError("a page searches in one thread");
};
