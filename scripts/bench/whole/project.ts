import { execFile } from "node:child_process";
import { readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import type { SourceReference } from "../../../generated/gateway/types.ts";
import { callRest } from "../gateway-client.ts";
import { CHECKOUT } from "../gateway-process.ts";
import { commitFolder, registerRepository, writeFiles } from "./repository.ts";
import { size } from "./settings.ts";

/* A small project with real dependencies, in the versions that this repository uses. */

const DEPENDENCIES = ["vitest", "vite", "express", "typescript", "react", "react-dom", "@types/node"].slice(0, size(7, 2));

const run = promisify(execFile);

/** Returns a test of the total of a cart with mugs, which cost 12 each. */
export function testOfMugs(quantity: number): string {
  return `import { expect, test } from "vitest";
import { total } from "../cart.js";
test("${quantity} mugs", () => expect(total([{ price: 12, quantity: ${quantity} }])).toBe(${12 * quantity}));
`;
}

/** Creates the project's repository, and downloads its packages into a cache beside it. From then on, `npm ci` needs no network. */
export async function createProject(folder: string): Promise<void> {
  const { devDependencies } = JSON.parse(await readFile(join(CHECKOUT, "package.json"), "utf8"));
  const dependencies = Object.fromEntries(DEPENDENCIES.map((name) => [name, devDependencies[name]]));
  const cache = `${folder}-cache`;
  const files = {
    "package.json": JSON.stringify({ name: "shop", type: "module", scripts: { test: "vitest run" }, dependencies }),
    ".npmrc": `cache=${cache}\noffline=true\naudit=false\nfund=false\nupdate-notifier=false\n`,
    ".gitignore": "node_modules/\n",
    "cart.js": "export const total = (items) => items.reduce((sum, item) => sum + item.price * item.quantity, 0);\n",
    "test/cart.test.js": testOfMugs(1),
  };
  await writeFiles(folder, files);
  // Without the addresses in the lockfile, `npm ci` would need the user's settings to find the packages in the cache.
  await run("npm", ["install", "--no-offline", "--no-omit-lockfile-registry-resolved", "--cache", cache], { cwd: folder });
  await commitFolder(folder);
}

/** Returns the time of `npm ci` in a checkout without `node_modules`, in ms. */
export async function timeInstallation(folder: string): Promise<number> {
  await rm(join(folder, "node_modules"), { recursive: true, force: true });
  const began = performance.now();
  await run("npm", ["ci"], { cwd: folder, env: { PATH: process.env["PATH"], HOME: dirname(folder) } });
  return performance.now() - began;
}

/** Registers the project with the commands that the console proposes, and returns the source of its sessions. */
export async function registerProject(port: number, folder: string): Promise<SourceReference> {
  const source = await registerRepository(port, folder);
  await callRest(port, "PATCH", `/repositories/${source.repositoryId}`, { setupCommand: "npm ci", testCommand: "npm test" });
  return source;
}
