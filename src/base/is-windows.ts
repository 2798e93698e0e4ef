/** Whether this is Node on Windows. A browser has no `process`. */
export const isWindows = (): boolean => typeof process !== "undefined" && process.platform === "win32";
