import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const VITE = join(dirname(fileURLToPath(import.meta.resolve("vite/package.json"))), "bin/vite.js");
const page = (body: string) => `<!doctype html><html lang="en"><title>Shop</title><link rel="icon" href="data:,">${body}`;

/** Returns a `main.js` of the shop, which shows a heading and accepts hot updates. */
export const shopScript = (heading: string): string =>
  `document.querySelector("h1").textContent = "${heading} at " + location.pathname;\nimport.meta.hot.accept();\n`;

/** The files of an application that runs with the Vite of this checkout. */
export const SHOP: Readonly<Record<string, string>> = {
  "package.json": JSON.stringify({ scripts: { dev: `"${process.execPath}" "${VITE}" --host 127.0.0.1 --port 0` } }),
  ".gitignore": "node_modules\n",
  "index.html": page('<h1></h1><input aria-label="Coupon"><script type="module" src="/main.js"></script>'),
  "main.js": shopScript("Two mugs"),
  "report/index.html": page('<h1>Empty</h1><script src="fill.js"></script>'),
  "report/fill.js": 'document.querySelector("h1").textContent = "Sales";\n',
};
