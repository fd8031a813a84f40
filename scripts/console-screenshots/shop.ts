/* The repository, and the scripted model that works on it, for the screenshot of the workspace pane. */
import { execFileSync } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type ModelEndpointServer, type Step, startModelEndpoint } from "../../server/agents/model/testing/model-endpoint.ts";

const FILES = {
  "package.json": '{ "type": "module", "scripts": { "dev": "vite", "test": "node --test" } }\n',
  ".gitignore": "node_modules\n",
  "index.html": `<!doctype html>
<html lang="en">
<title>Shop</title>
<style>
  body { margin: 14px 20px; font: 15px Georgia, serif }
  p { display: flex; justify-content: space-between; margin: 0; padding: 10px 0; border-bottom: 1px solid #eee }
  p:first-child, p:last-child { font-weight: bold }
</style>
<main></main>
<script type="module" src="/src/main.js"></script>
`,
  "src/main.js": `import { euros, total } from "./cart.js";

const items = [{ name: "Mug", price: 12, quantity: 2 }, { name: "Green tea", price: 4.5, quantity: 3 }];
const rows = items.map((item) => [item.name + " × " + item.quantity, euros(total([item]))]);
document.querySelector("main").innerHTML = [["Your cart", ""], ...rows, ["Total", euros(total(items))]]
  .map(([name, price]) => "<p><span>" + name + "</span>" + price)
  .join("");
`,
  "src/cart.js": `export function euros(amount) {
  return "€" + amount.toFixed(2);
}

export function total(items) {
  let sum = 0;
  for (const { price } of items) {
    sum += price;
  }
  return sum;
}
`,
};
const TEST = `import assert from "node:assert";
import test from "node:test";
import { total } from "../src/cart.js";

test("multiplies by quantity", () => {
  assert.equal(total([{ price: 12, quantity: 2 }]), 24);
});
`;

const call = (name: string, input: object): Step => ({ call: name, name, input: JSON.stringify(input) });
const ANSWERS: Step[][] = [
  [call("read_file", { path: "src/cart.js" })],
  [
    call("edit_file", {
      path: "src/cart.js",
      old_text: "price } of items) {\n    sum += price;",
      new_text: "price, quantity } of items) {\n    sum += price * quantity;",
    }),
  ],
  [call("write_file", { path: "test/cart.test.js", content: TEST })],
  [{ text: "The total now multiplies each price by its quantity, see `src/cart.js:8`. A new test covers it." }],
];

/** Creates the repository in a folder. */
export async function createShop(folder: string): Promise<void> {
  for (const [path, content] of Object.entries(FILES)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  }
  const commit = "git init -qb main && git add -A && git -c user.name=Ada -c user.email=ada@example.com commit -qm Shop";
  execFileSync("sh", ["-c", commit], { cwd: folder });
}

/** Starts a model that fixes the total of the cart. */
export function startShopModel(): Promise<ModelEndpointServer> {
  return startModelEndpoint("openai", (_, index) => ({ steps: ANSWERS[index] ?? [{ text: "Done." }] }));
}
