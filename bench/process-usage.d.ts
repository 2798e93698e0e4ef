export function processUsage(
  pid: number | undefined,
): { readonly cpuSeconds: number; readonly megabytes: number } | null;
