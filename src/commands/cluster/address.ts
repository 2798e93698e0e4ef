/** Splits off a query string, but only one that holds credentials: any other `?` may be part of a password. */
const credentialsQuery = /^(.*?)(\?(?:[^@]*&)?(?:username|password)=.*)$/s;

/** Matches `redis://USER:PASSWORD@SERVER`. The server is whatever follows the last `@`. */
const addressParts = /^(rediss?:\/\/)(?:([^:]*)(?::(.*))?@)?([^@]+)$/s;

/** The path of an address is empty, or the number of a database. */
const databasePath = /^\/?\d*\/?$/;

/** Matches an address that may hold a password: it has `user@`, `password=`, or a "port" that is not a number. */
const mayHoldPassword = /.@|password=|:\/\/[^[]*:\d*[^\d/]/;

/** Parses the address of a Redis server; null if it is not one. The password may contain `/`, `#`, `?`, `%` and `@`
 *  unencoded, or be the parameter `password`. `defaultPassword` applies if the address has none. */
export function parseAddress(text: string, defaultPassword: string = ""): URL | null {
  const [, beforeQuery = text, query = ""] = credentialsQuery.exec(text) ?? [];
  const [, scheme, user = "", password = "", server] = addressParts.exec(beforeQuery) ?? [];
  const withoutUser = `${scheme}${server}${query.replaceAll("#", "%23")}`;
  if (scheme === undefined || !URL.canParse(withoutUser)) return null;
  const url = new URL(withoutUser);
  if (url.hostname === "" || !databasePath.test(url.pathname)) return null;
  url.username = encodeURIComponent(decoded(user) || url.searchParams.get("username") || "");
  url.password = encodeURIComponent(decoded(password) || url.searchParams.get("password") || defaultPassword);
  return url;
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text; // its % is meant literally
  }
}

/** Returns the address without credentials. Any part of an invalid one may be a password, so none is shown. */
export function shownUrl(text: string): string {
  const url = parseAddress(text);
  return url === null ? "(invalid address)" : `${url.protocol}//${url.host}${url.pathname}`;
}

/** Returns a function that removes the credentials wherever a text quotes an address of this command line. */
export function addressRedactor(argv: readonly string[]): (text: string) => string {
  const addresses = argv.flatMap((word, i) => {
    const isAddress = argv[0] === "worker" || argv[i - 1] === "--cluster";
    const address = /(?<=^--cluster=).*|rediss?:\/.*/is.exec(word)?.[0] ?? (isAddress ? word : "");
    return mayHoldPassword.test(address) ? [address] : [];
  });
  const redact = (text: string, address: string): string => {
    const shown = (): string => shownUrl(address); // a function, so that `$` is not special in the replacement
    const jsonEscaped = JSON.stringify(address).slice(1, -1);
    return text.replaceAll(jsonEscaped, shown).replaceAll(address, shown);
  };
  return (text) => addresses.reduce(redact, text);
}
