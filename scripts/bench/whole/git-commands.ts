import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { inTemporaryFolder } from "../processes.ts";
import { ConsoleUser } from "./console-user.ts";
import { SHELL_AGENT, withGateway } from "./gateway.ts";
import { recordGit } from "./git-log.ts";
import { generateRepository, registerRepository } from "./repository.ts";

const FILES = 100;

/**
 * Returns the git commands that the gateway of a checkout starts for a first task in the console, for that task as a later turn,
 * and for a turn that changes nothing. It has its own gateway, because the script that records them takes CPU time.
 */
export function traceGit(browser: Browser, checkout: string, task: string): Promise<Record<"first" | "later" | "unchanged", string[]>> {
  return inTemporaryFolder(async (folder) => {
    const [origin, { PATH, commandsOf }] = [join(folder, "origin"), await recordGit(folder)];
    const env = { AGENTS_FILE: join(folder, "agents.json"), PATH };
    await generateRepository(origin, FILES);
    await writeFile(env.AGENTS_FILE, JSON.stringify({ measured: { runtime: "acp", ...SHELL_AGENT } }));
    return withGateway(
      checkout,
      async (gateway) => {
        const user = await ConsoleUser.of(browser, gateway);
        await using _page = user.page;
        await user.open((await registerRepository(gateway.port, origin)).repositoryId);
        return {
          first: await commandsOf(() => user.firstTask(task)),
          unchanged: await commandsOf(() => user.turn("nothing")),
          later: await commandsOf(() => user.turn(task)),
        };
      },
      env,
    );
  });
}
