export function kernelSources(): Record<string, string>;
export function compileKernel(
  sources: Readonly<Record<string, string>>,
  options?: { readonly optimizes?: boolean },
): Promise<Uint8Array>;
export function buildKernel(): Promise<void>;
