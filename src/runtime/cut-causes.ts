import type { CutReason } from "./supervised-messages.ts";

/** For each way in which supervised work is cut short, the reason and the detail of its `unknown` verdict. */
export const cutCauses = {
  timeout: { reason: "timeout", detail: "" },
  interrupted: { reason: "interrupted", detail: "" },
  memory: { reason: "memory", detail: "the checker's memory" },
  incomplete: { reason: "incomplete", detail: "an expression or value is nested too deeply" },
  killed: { reason: "incomplete", detail: "another process or a system limit killed the checker (SIGKILL)" },
} as const satisfies Record<CutReason, { readonly reason: string; readonly detail: string }>;
