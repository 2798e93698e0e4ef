// In a browser, the engine has one thread, and the amount of memory cannot be queried.
export const startExploreHelper = (): undefined => undefined;

export const startKernelThread = undefined;

export const processors = (): number => 1;

export const defaultMegabytes = (): number => 1024;
