import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { Fixture } from "../../../test/endpoints/fixture.ts";
import { stubNpm } from "./stub-npm.ts";

const path = { programId: "codex" };
/** The version of the example. */
const VERSION = "2.14.0";

export default {
  hasGlobalIds: true,
  requests: {
    "AgentPrograms.readNewest": async () => {
      await stubNpm();
      return { path };
    },
    // The version is there already, because an installation would outlast the test and its stand-in for npm.
    "AgentPrograms.install": async ({ gateway }) => {
      await stubNpm();
      const bin = join(new Layout(gateway.dataDir).program("codex"), `${process.platform}-${process.arch}`, VERSION, "node_modules/.bin");
      await mkdir(bin, { recursive: true });
      await writeFile(join(bin, "codex-acp"), "");
      return { path, body: { version: VERSION } };
    },
    "AgentPrograms.readInstallation": async (tenant) => {
      await tenant.call("AgentPrograms.install");
      return { path };
    },
  },
} satisfies Fixture;
