/* The repository, and the scripted model that works on it, for the screenshots. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { type ModelEndpointServer, type Step, startModelEndpoint } from "../../server/agents/model/testing/model-endpoint.ts";

const FILES = {
  "package.json": '{ "type": "module", "scripts": { "dev": "vite", "test": "node --test" } }\n',
  "README.md": "# Shop\n\nThe total is the sum of the prices.\n",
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
const rows = items.map((item) => [item.name, euros(total([item]))]);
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
const EUROS_TEST = `import assert from "node:assert";
import test from "node:test";
import { euros } from "../src/cart.js";

test("shows cents", () => assert.equal(euros(4.5), "€4.50"));
`;
const SAVED_TEST = TEST.replace("multiplies by quantity", "counts a saved item once").replace(", quantity: 2 }]), 24", " }]), 12");
const FINDING = {
  path: "src/cart.js",
  line: 8,
  severity: "high",
  claim: "An item without a quantity counted once before. Now the total is NaN.",
  testPath: "test/saved.test.js",
};

export const FIX_TOTAL = "Fix the cart total. It ignores quantities. Add a test.";
export const ADD_SHIPPING = "Add a shipping fee. It is €4 for totals below €50.";
export const PLAN_DISCOUNTS = "Plan discount codes. Change nothing yet.";
/** The tasks of that job. Each writes a module and its test. */
const DISCOUNT_TASKS = [
  {
    name: "Look up discount codes",
    prompt: "The shop gets discount codes. Add src/codes.js, in which SPRING gives 10%, and test it.",
    after: [],
    module: "codes",
    source: 'export const codes = (code) => (code === "SPRING" ? 10 : 0);',
    check: 'codes("SPRING"), 10',
  },
  {
    name: "Reduce a total",
    prompt: "The shop gets discount codes. Add src/reduce.js, which takes a percentage off a total, and test it.",
    after: [],
    module: "reduce",
    source: "export const reduce = (total, percent) => total - (total * percent) / 100;",
    check: "reduce(50, 10), 45",
  },
  {
    name: "Apply a code at checkout",
    prompt: "Add src/checkout.js, which applies a discount code with the two other modules. Test a whole order.",
    after: ["Look up discount codes", "Reduce a total"],
    module: "checkout",
    source: `import { codes } from "./codes.js";
import { reduce } from "./reduce.js";

export const checkout = (total, code) => reduce(total, codes(code));`,
    check: 'checkout(50, "SPRING"), 45',
  },
];

let calls = 0;
const call = (name: string, input: object): Step => ({ call: `call-${++calls}`, name, input: JSON.stringify(input) });
const edit = (path: string, before: string, after: string) => call("edit_file", { path, old_text: before, new_text: after });
const FIXING: Step[][] = [
  [
    { text: "I will look at how the total is computed." },
    ...["src/cart.js", "src/main.js", "README.md"].map((path) => call("read_file", { path })),
  ],
  [
    { text: "`total` adds each price once, whatever the quantity. The rows do not show the quantity either." },
    edit("src/cart.js", "price } of items) {\n    sum += price;", "price, quantity } of items) {\n    sum += price * quantity;"),
  ],
  [edit("src/main.js", "[item.name,", '[item.name + " × " + item.quantity,')],
  [call("write_file", { path: "test/cart.test.js", content: TEST })],
  [call("write_file", { path: "test/euros.test.js", content: EUROS_TEST })],
  [call("run_command", { command: "node --test" })],
  [
    {
      text: "The total is right now:\n\n- `src/cart.js:8` multiplies each price by its quantity.\n- Each row shows its quantity.\n- Two new tests pass.",
    },
  ],
];

function addingModule({ module, source, check }: (typeof DISCOUNT_TASKS)[number]): Step[][] {
  const test = TEST.replace(
    /import \{ total.*/s,
    `import { ${module} } from "../src/${module}.js";\n\ntest("${module}", () => assert.equal(${check}));\n`,
  );
  const files = { [`src/${module}.js`]: `${source}\n`, [`test/${module}.test.js`]: test };
  return [Object.entries(files).map(([path, content]) => call("write_file", { path, content }))];
}

const PLAN = { name: "Discount codes", tasks: DISCOUNT_TASKS.map(({ name, prompt, after }) => ({ name, prompt, after })) };
/** The model's answers in one turn, by a part of its prompt. A review quotes the task, so the first match counts. */
const ANSWERS: Readonly<Record<string, Step[][]>> = {
  "No person reads this change": [[{ text: JSON.stringify({ findings: [] }) }]],
  "Review the change below": [
    [call("write_file", { path: FINDING.testPath, content: SAVED_TEST })],
    [{ text: JSON.stringify({ findings: [FINDING] }) }],
  ],
  "has reviewed your work": [
    [edit("src/cart.js", "price, quantity }", "price, quantity = 1 }")],
    [call("write_file", { path: FINDING.testPath, content: SAVED_TEST })],
    [{ text: "The reviewer is right. An item without a quantity counts once again." }],
  ],
  "Split the job": [[{ text: JSON.stringify(PLAN) }]],
  [PLAN_DISCOUNTS]: [[{ text: "I would look up a code, reduce the total by its percentage, and combine both at checkout." }]],
  ...Object.fromEntries(DISCOUNT_TASKS.map((task) => [task.prompt, addingModule(task)])),
  [FIX_TOTAL]: FIXING,
  [ADD_SHIPPING]: [
    [call("write_file", { path: "src/shipping.js", content: "export const shipping = (total) => (total < 50 ? 4 : 0);\n" })],
    [{ text: "`src/shipping.js` returns the fee for a total." }],
  ],
};

/** Creates the repository in a folder. Returns the server of its remote, which serves the same folder for fetching. */
export async function createShop(folder: string): Promise<Server> {
  for (const [path, content] of Object.entries(FILES)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  }
  const server = createServer((request, response) => {
    const isListing = request.method === "GET";
    response.setHeader("content-type", `application/x-git-upload-pack-${isListing ? "advertisement" : "result"}`);
    if (isListing) response.write("001e# service=git-upload-pack\n0000");
    const git = spawn("git", ["upload-pack", "--stateless-rpc", ...(isListing ? ["--advertise-refs"] : []), folder]);
    if (!isListing) request.pipe(git.stdin);
    git.stdout.pipe(response);
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const remote = `http://127.0.0.1:${(server.address() as AddressInfo).port}/ada/shop.git`;
  execFileSync("sh", ["-c", `git init -qb main && git remote add origin ${remote} && git add -A`], { cwd: folder });
  advanceShop(folder);
  return server;
}

/** Adds a commit to the main branch, in the folder and at its remote. */
export function advanceShop(folder: string): void {
  const commit = "git -c user.name=Ada -c user.email=ada@example.com commit -q --allow-empty -m Shop";
  execFileSync("sh", ["-c", `${commit} && git update-ref refs/remotes/origin/main HEAD`], { cwd: folder });
}

/** Starts a model that does the tasks in the shop, and reviews one of them. */
export function startShopModel(): Promise<ModelEndpointServer> {
  return startModelEndpoint("openai", ({ body }) => {
    const messages: { role: string; content: unknown }[] = body.messages;
    const turn = messages.slice(messages.findLastIndex(({ role }) => role === "user"));
    const [part = "", answers = []] = Object.entries(ANSWERS).find(([part]) => JSON.stringify(turn[0]?.content).includes(part)) ?? [];
    // Only the request for the session's name offers no tools.
    if (!body.tools?.length) return { steps: [{ text: part.replace(/\..*/, "") }] };
    return { steps: answers[turn.filter(({ role }) => role === "assistant").length] ?? [{ text: "Done." }] };
  });
}
