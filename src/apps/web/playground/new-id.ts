/** Returns a random text. `crypto.randomUUID` is missing on pages that are served without TLS. */
export const newId = (): string => crypto.getRandomValues(new Uint32Array(3)).join("-");
