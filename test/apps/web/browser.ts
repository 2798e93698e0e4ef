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

/** Opens a page. `allowed` matches the other URLs that it may request. */
export async function open(
  address: string,
  { width = 1280, dark = false, allowed = /^(blob|data):/ }: { width?: number; dark?: boolean; allowed?: RegExp } = {},
): Promise<Opened> {
  const flags = ["--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--font-render-hinting=none"];
  browser ??= chromium.launch({ executablePath: program ?? "chromium", args: flags });
  const colorScheme = dark ? "dark" : "light";
  const launched = await browser;
  const page = await launched.newPage({
    viewport: { width, height: 800 },
    colorScheme,
    reducedMotion: "reduce",
  });
  const complaints: string[] = [];
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) complaints.push(message.text());
  });
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("request", (request) => {
    const url = request.url();
    if (url !== address && !allowed.test(url)) complaints.push(`asks for ${url}`);
  });
  await page.goto(address);
  await page.waitForSelector("h1");
  return { page, complaints };
}
