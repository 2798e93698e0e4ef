import { reaches } from "./reaches.ts";

/** Whether evaluating the expression may call `TLCModelValue`. */
export const mayCreateModelValue = reaches((e) => {
  if (e.kind !== "builtin" || e.operator !== "OutsideValue") return false;
  // OutsideValue implements library operators that TLC writes in Java; its first argument names the operator
  const [name] = e.arguments;
  return name.kind !== "literal" || name.value === "TLCModelValue";
});
