// A page has one thread for its engine, and nobody tells it how much memory there is.
export const startExploreHelper = (): undefined => undefined;

export const processors = (): number => 1;

export const defaultMegabytes = (): number => 1024;
