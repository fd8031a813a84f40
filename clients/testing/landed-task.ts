import { expect } from "vitest";
import type { LandingPage } from "../../generated/gateway/types.ts";
import { SHELL_AGENT } from "../../server/agents/sandbox/testing/shell-agent-entry.ts";
import { createRepository, git } from "../../server/test/fixtures/git-repository.ts";

/** Entry of the agent `author`, which writes a file. As the reviewer of that file, it finds nothing. */
export const AUTHOR = {
  ...SHELL_AGENT,
  env: { SCRIPT: `if test -e work.txt; then echo '{"findings":[]}'; else sleep 1; echo Work > work.txt; fi` },
};

/** Runs the programs of the READMEs that land a task, and kills the gateway while they wait. @param programs return their output */
export async function expectTasksToLand(
  gateway: { readonly url: string; kill(): Promise<unknown>; restart(): Promise<unknown> },
  programs: readonly ((args: string[]) => Promise<string>)[],
): Promise<void> {
  const land = async (program: (typeof programs)[number]) => {
    const folder = await createRepository({ "tests/all.sh": "true\n" });
    const output = await program(["author", folder, "Write a file"]);
    expect([output, await git(folder, "show", "HEAD:work.txt")]).toEqual([`landed ${await git(folder, "rev-parse", "HEAD")}\n`, "Work"]);
  };
  const restart = async () => {
    const landings = async () => ((await (await fetch(`${gateway.url}/api/v1/landings`)).json()) as LandingPage).items;
    await expect.poll(landings, { timeout: 60_000 }).toHaveLength(programs.length);
    await gateway.kill();
    await gateway.restart();
  };
  await Promise.all([restart(), ...programs.map(land)]);
}
