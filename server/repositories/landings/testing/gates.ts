import { existsSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { sh } from "../../deliveries/testing/test-review.ts";

/** Returns named points at which a test can pause a hook, an agent or a test command. All open when the test ends. */
export async function createGates() {
  const folder = await temporaryFolder();
  const [closed, reached] = [(name: string) => join(folder, `${name}.closed`), (name: string) => join(folder, `${name}.reached`)];
  return {
    /** Returns the shell command of a gate. */
    at: (name: string) => `if mv ${closed(name)} ${reached(name)} 2>/dev/null; then while [ -e ${reached(name)} ]; do sleep 0.1; done; fi`,
    /** Pauses the next process that arrives. Later ones pass. */
    close: (name: string) => writeFileSync(closed(name), ""),
    /** @param describe returns the state to report if no process arrives */
    reached: (name: string, describe?: () => Promise<unknown>) =>
      expect.poll(async () => existsSync(reached(name)) || `${name}: ${JSON.stringify(await describe?.())}`, { interval: 250 }).toBe(true),
    /** Whether a process has arrived, and the gate was not opened since. */
    isReached: (name: string) => existsSync(reached(name)),
    open: (name: string) => rmSync(reached(name)),
    /** Waits until a process has passed the closed gate, although an earlier one that was killed there has left it as reached. */
    passed: (name: string) => expect.poll(() => existsSync(closed(name)), { interval: 250 }).toBe(false),
    /** Lets the paused process continue, and waits until the next one is paused. */
    async next(name: string) {
      this.close(name);
      this.open(name);
      await this.passed(name);
    },
  };
}

/** @param scripts by the name of the hook */
export function writeHooks(gitDir: string, scripts: Readonly<Record<string, string>>): void {
  for (const [name, script] of Object.entries(scripts))
    writeFileSync(join(gitDir, "hooks", name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}

/** Returns the subjects in the first-parent history of `main` after its first commit, oldest first. */
export async function entriesOf(repository: string): Promise<string[]> {
  return (await sh(repository, "git log --first-parent --reverse --format=%s main")).split("\n").slice(1);
}
