import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { onPath } from "../../test/find-programs.ts";
import { inTemporaryFolder } from "../processes.ts";
import { ConsoleUser } from "./console-user.ts";
import { SHELL_AGENT, withGateway } from "./gateway.ts";
import { generateRepository, registerRepository } from "./repository.ts";

const FILES = 100;

/**
 * Returns the git commands that the gateway of a checkout starts for a first task in the console, and for a turn that changes nothing. It
 * has its own gateway, because the script that records them takes CPU time.
 */
export function traceGit(browser: Browser, checkout: string, task: string): Promise<Record<"first" | "unchanged", string[]>> {
  return inTemporaryFolder(async (folder) => {
    const [origin, log] = [join(folder, "origin"), join(folder, "log")];
    const env = { AGENTS_FILE: join(folder, "agents.json"), PATH: `${folder}:${process.env["PATH"]}` };
    await generateRepository(origin, FILES);
    await writeFile(env.AGENTS_FILE, JSON.stringify({ measured: { runtime: "acp", ...SHELL_AGENT } }));
    await writeFile(join(folder, "git"), `#!/bin/sh\nprintf '%.200s\\0' "$*" >>'${log}'\nexec '${onPath("git")}' "$@"\n`, { mode: 0o755 });
    const commandsOf = async (load: () => Promise<unknown>) => {
      await writeFile(log, "");
      await load();
      return (await readFile(log, "utf8")).split("\0").slice(0, -1);
    };
    return withGateway(
      checkout,
      async (gateway) => {
        const user = await ConsoleUser.of(browser, gateway);
        await using _page = user.page;
        await user.open((await registerRepository(gateway.port, origin)).repositoryId);
        return { first: await commandsOf(() => user.firstTask(task)), unchanged: await commandsOf(() => user.turn("nothing")) };
      },
      env,
    );
  });
}
