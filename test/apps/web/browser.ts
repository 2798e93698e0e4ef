// Opens pages in Chromium. The tests of a file share one browser.
import { existsSync } from "node:fs";
import { type Browser, chromium, type Page } from "playwright-core";
import { afterEachFile } from "../../after-each-file.ts";
import { installed } from "../../installed.ts";

/** The path of Chromium, if it is installed. CI has it. */
const program = ["/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"].find(existsSync);
export const hasBrowser = installed(
  program !== undefined || process.env.CI !== undefined,
  "Chromium (Debian: apt-get install chromium)",
);

let browser: Promise<Browser> | undefined;
afterEachFile(async () => {
  const closing = browser;
  browser = undefined;
  await (await closing)?.close();
});

/** An open page, and its problems so far. */
export interface Opened {
  readonly page: Page;
  /** Console errors and warnings, and requests for URLs that are not allowed. */
  readonly complaints: readonly string[];
}

export interface OpenOptions {
  readonly width?: number;
  readonly dark?: boolean;
  /** Matches the other URLs that the page may request. */
  readonly allowed?: RegExp;
  /** A page whose storage the new one shares, as a second tab does. */
  readonly beside?: Page;
  /** Runs before the page is loaded. */
  readonly prepare?: (page: Page) => Promise<unknown>;
}

const flags = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-dev-shm-usage",
  "--font-render-hinting=none",
  "--disable-background-networking",
  "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
];

/** Opens a page, and waits for its heading. */
export async function open(address: string, options: OpenOptions = {}): Promise<Opened> {
  const { width = 1280, dark = false, allowed = /^(blob|data):/, beside, prepare } = options;
  browser ??= chromium.launch({ executablePath: program ?? "chromium", args: flags });
  const launched = await browser;
  const context =
    beside?.context() ??
    (await launched.newContext({
      viewport: { width, height: 800 },
      colorScheme: dark ? "dark" : "light",
      reducedMotion: "reduce",
    }));
  const page = await context.newPage();
  const complaints: string[] = [];
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) complaints.push(message.text());
  });
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("request", (request) => {
    const url = request.url();
    if (url !== address && !allowed.test(url)) complaints.push(`asks for ${url}`);
  });
  await prepare?.(page);
  await page.goto(address);
  await page.waitForSelector("h1");
  return { page, complaints };
}
