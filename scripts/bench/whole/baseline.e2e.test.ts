import { execFileSync } from "node:child_process";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { inTemporaryFolder } from "../processes.ts";
import { installCommit, RELEASES } from "./baseline.ts";

test("a commit is installed once, and a missing one is explained", () =>
  inTemporaryFolder(async (folder) => {
    const git = (...args: string[]) => execFileSync("git", args, { cwd: folder, encoding: "utf8" }).trim();
    const cache = join(folder, "cache");
    await writeFile(join(folder, "package.json"), JSON.stringify({ scripts: { prepare: "echo built >> log" } }));
    await writeFile(join(folder, "package-lock.json"), JSON.stringify({ lockfileVersion: 3, packages: {} }));
    git("init", "--quiet");
    git("add", ".");
    git("-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--no-gpg-sign", "-m", "release");
    const commit = git("rev-parse", "HEAD");
    await expect(installCommit(folder, RELEASES["0.2.0"], cache)).rejects.toThrow("git fetch --unshallow");

    const installed = await installCommit(folder, commit, cache);
    await rm(join(folder, ".git"), { recursive: true });
    expect(await installCommit(folder, commit, cache)).toBe(installed);
    expect(await readFile(join(installed, "log"), "utf8")).toBe("built\n");
  }));
