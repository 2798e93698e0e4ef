export { type Focus, nextFocus } from "../induct/focus.ts";
