// Opens pages of `tbx … --format html` in Chromium, in three widths, light and dark, and saves a screenshot of each.
// Fails if a page makes a request, writes to the console, is wider than its window, or fails an accessibility check. A
// page that tbx watch serves may request its own address; its screenshots go to TBX_PICTURES.
import { createRequire } from "node:module";
import { basename, dirname, resolve } from "node:path";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";

const require = createRequire(resolve("package.json"));
const { chromium } = require("playwright-core");
const checker = readFileSync(require.resolve("axe-core/axe.min.js"), "utf8");
const quiet = ["--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update"];
const browser = await chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args: quiet });
let troubles = 0;

const look = async (file, width, colorScheme) => {
  const served = file.startsWith("http://") ? new URL(file) : null;
  const context = await browser.newContext({ viewport: { width, height: 900 }, colorScheme });
  const page = await context.newPage();
  const found = [];
  page.on("console", (message) => found.push(`console: ${message.text()}`));
  page.on("pageerror", (error) => found.push(String(error)));
  page.on("request", (request) => {
    const isOwn = served && new URL(request.url()).origin === served.origin;
    if (!isOwn && !/^(file|data):/.test(request.url())) found.push(`request: ${request.url()}`);
  });
  await page.goto(served?.href ?? pathToFileURL(resolve(file)).href);
  const opened = await page.evaluate(() => Math.round(performance.getEntriesByType("navigation")[0].loadEventEnd));
  const excess = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  if (excess > 0) found.push(`${excess} pixels too wide`);
  const name = `${served ? "live" : basename(file, ".html")}-${width}-${colorScheme}.png`;
  const picture = resolve(served ? process.env.TBX_PICTURES : dirname(file), name);
  await page.screenshot({ path: picture, fullPage: true });
  await page.evaluate(checker);
  const { violations } = await page.evaluate(() => axe.run());
  for (const { id, nodes } of violations) {
    found.push(`${id}, ${nodes.length} times: ${nodes[0].html.slice(0, 160)} ${nodes[0].any[0]?.message ?? ""}`);
  }
  console.log([`${picture}: open after ${opened} ms`, ...found].join("\n  "));
  troubles += found.length;
  await context.close();
};

for (const file of process.argv.slice(2)) {
  for (const width of [390, 1280, 1920]) for (const colour of ["light", "dark"]) await look(file, width, colour);
}
await browser.close();
process.exit(troubles ? 1 : 0);
