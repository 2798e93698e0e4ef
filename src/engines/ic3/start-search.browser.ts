import { InternalError } from "../../base/invariant.ts";

// A page has one thread for its engine.
export const startSearch = (): never => {
  throw new InternalError("a page searches in one thread");
};
