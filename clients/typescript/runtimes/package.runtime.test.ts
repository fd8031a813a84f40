import { fileURLToPath } from "node:url";
import { test } from "vitest";
import { InstalledPackage } from "../../../scripts/build/testing/installed-package.ts";
import { expectUsable } from "../../../scripts/build/testing/use-package.ts";

const OLDEST_NODE = fileURLToPath(new URL("./node_modules/node/bin/node", import.meta.url));

test("every command of the installed package works on the oldest supported Node.js", async () => {
  await using installed = await InstalledPackage.make();
  await expectUsable(installed, OLDEST_NODE);
});
