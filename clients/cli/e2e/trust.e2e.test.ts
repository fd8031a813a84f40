import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { createRepository, git, shellAgents } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { CommandProcess } from "../testing/command-process.ts";

const COMMAND = fileURLToPath(new URL("../diminuendo.js", import.meta.url));
const FILES = { ".gemini/settings.json": JSON.stringify({ mcpServers: { docs: { command: "docs-server" } } }) };
const SHOWN = /\.gemini\/settings\.json\s+mcpServers\.docs\.command: docs-server/;

test("a script sees what was left out, and accepts it only with its code or --yes", async () => {
  const folder = await createRepository(FILES);
  const { url } = await startTestGateway({ catalogue: shellAgents(), env: { REPOSITORY_ROOTS: `*=${dirname(folder)}` } });
  const run = (...args: string[]) => new CommandProcess([...args, "--url", url]).result;
  const id = (await run("repositories", "add", folder, "--untrusted")).output.trim();
  const turn = await run("run", "true", "--agent", "shell", "--source", id);
  const [, sessionId = ""] = /diminuendo sessions trust (\S+)/.exec(turn.errors) ?? [];
  expect(await run("repositories", "trust", id)).toMatchObject({ code: 2, errors: expect.stringMatching(SHOWN) });
  expect((await run("sessions", "trust", sessionId, "--accept", "0123")).errors).toContain("not that of the latest request");
  const hint = `diminuendo repositories trust ${id}`;
  expect(await run("repositories", "add", folder)).toMatchObject({ code: 1, errors: expect.stringContaining(hint) });
  expect((await run("repositories", "setup", id)).output).toContain(hint);

  const { output, errors } = await run("sessions", "trust", sessionId);
  expect(output).toMatch(SHOWN);
  expect((await run("sessions", "trust", sessionId, "--accept", /--accept (\w+)/.exec(errors)?.[1] ?? "")).errors).toContain("Accepted.");
  expect((await run("repositories", "show", id)).output).toContain("Trusted:");
  expect(JSON.parse((await run("repositories", "trust", id, "--withdraw", "--json")).output).isTrusted).toBe(false);
  expect(JSON.parse((await run("repositories", "trust", id, "--yes", "--json")).output).isTrusted).toBe(true);
}, 120_000);

testWith("Linux", "script")(
  "diminuendo prints its link before it asks, and only yes trusts the folder",
  async () => {
    const cwd = await createRepository(FILES);
    const home = dirname(cwd);
    await writeFile(join(home, "gemini"), "#!/bin/sh\n", { mode: 0o755 });
    const env = { PATH: `${home}:${dirname(process.execPath)}:/usr/bin:/bin`, HOME: home, COMMAND, BROWSER: "none", DIMINUENDO_PORT: "0" };
    const diminuendo = (...args: string[]) => promisify(execFile)(process.execPath, [COMMAND, ...args], { cwd, env });
    onTestFinished(async () => void (await diminuendo("stop")));
    /** @param answer returns the keys to press at the question. Without it, the input is closed from the start. */
    const open = async (answer?: () => Promise<string>, folder = cwd) => {
      const child = spawn("script", ["-qec", 'exec node "$COMMAND"', "/dev/null"], { cwd: folder, env });
      onTestFinished(() => void child.kill());
      if (answer === undefined) child.stdin.end();
      let output = "";
      child.stdout.on("data", async (data) => {
        output += data;
        const keys = output.endsWith("[y/N] ") && (await answer?.());
        if (keys) child.stdin.write(keys);
      });
      expect(await once(child, "close"), output).toEqual([0, null]);
      return output;
    };

    const first = await open();
    expect(first).toMatch(SHOWN);
    expect(first).toMatch(/Open http.*\[y\/N\].*works without these files/s);
    for (const keys of ["\n", "\u0003"]) expect(await open(async () => keys)).toContain("works without these files");
    expect(await open(() => diminuendo("repositories", "trust", ".", "--yes").then(() => ""))).toContain("is trusted");
    expect(await open()).not.toContain("[y/N]");
    await diminuendo("repositories", "trust", ".", "--withdraw");
    const openWorktree = async (name: string) => {
      await git(cwd, "worktree", "add", `../${name}`);
      return open(undefined, join(home, name));
    };
    expect(await openWorktree("before")).toContain("[y/N]");
    expect(await open(async () => "y\n")).toContain("is trusted");
    expect(await openWorktree("after")).not.toContain("[y/N]");
  },
  120_000,
);
