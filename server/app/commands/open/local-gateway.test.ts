import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { installedAgents } from "./local-gateway.ts";

test("untested programs follow the tested ones, and a program that only has an agent's name is not offered", async () => {
  const home = await temporaryFolder();
  for (const name of ["droid", "goose", "copilot", "pi"]) await writeFile(join(home, name), "", { mode: 0o755 });
  await mkdir(join(home, ".pi"));
  expect(Object.fromEntries(installedAgents({ HOME: home, PATH: home, FACTORY_API_KEY: "key" }))).toEqual({
    pi: { runtime: "acp", title: "pi (third-party adapter)", command: "npx", args: ["-y", "pi-acp"], passEnv: [], default: true },
    droid: {
      runtime: "acp",
      title: "Droid (untested)",
      command: join(home, "droid"),
      args: ["exec", "--output-format", "acp"],
      passEnv: ["FACTORY_API_KEY"],
      default: false,
    },
  });
});
