import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { isCurrent } from "../../packages/bundle/bundle.js";
import { ROOT } from "./bundles.ts";
import { isForCheckout } from "./npm-purpose.ts";
import { WEB_FOLDERS } from "./web/update.ts";

/*
 * `prepare` after `npm ci --omit=dev`. The gateway can run its sources, but the console has to be built. That happens in a temporary
 * copy with all packages, so that the checkout keeps only those that were asked for.
 */

const FILES = [".npmrc", "package.json", "package-lock.json", "tsconfig.json", "conformance/package.json"];
const FOLDERS = ["clients", "generated", "packages", "scripts/build", "scripts/generate", "spec/protocol"];

// For `npm install -g GIT-URL`, npm installs no tools, links its temporary clone, deletes that, and would report success.
if (process.env["npm_config_global"] === "true" && !existsSync(join(ROOT, "node_modules"))) {
  console.error("npm cannot build Diminuendo during a global installation. In a clone of its repository, run: npm ci && npm link");
  process.exit(1);
}

if (isForCheckout(process.env, ROOT) && !WEB_FOLDERS.every(({ folder }) => isCurrent(folder))) {
  const copy = mkdtempSync(join(tmpdir(), "diminuendo-build-"));
  const node = (...args: string[]) => execFileSync(process.execPath, args, { cwd: copy, stdio: "inherit" });
  try {
    for (const path of [...FILES, ...FOLDERS]) {
      cpSync(join(ROOT, path), join(copy, path), { recursive: true, filter: (source) => basename(source) !== "node_modules" });
    }
    node(process.env["npm_execpath"] ?? "", "ci", "--prefix", copy, "--include=dev", "--include=optional", "--ignore-scripts");
    node("scripts/build/web/main.ts");
    for (const { folder } of WEB_FOLDERS) {
      rmSync(folder, { recursive: true, force: true });
      cpSync(join(copy, relative(ROOT, fileURLToPath(folder))), folder, { recursive: true });
    }
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}
