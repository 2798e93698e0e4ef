import type { Value } from "../value/value.ts";

/** Whether the value names a register: a natural number, or a string that starts with "s:". */
export function isRegisterKey(key: Value): boolean {
  if (typeof key === "string") return key.startsWith("s:");
  return (typeof key === "number" || typeof key === "bigint") && key >= 0;
}

/** Whether TLC accepts the value as the first argument of TLCSet: a register, a command, or a system property. */
export function isSettableKey(key: Value): boolean {
  return isRegisterKey(key) || (typeof key === "string" && /^(exit$|pause$|-D)/.test(key));
}
