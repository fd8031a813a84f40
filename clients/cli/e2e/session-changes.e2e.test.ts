import { execFile } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { gatewayOfTest } from "../../testing/new-tenants.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("the work of an agent is reviewed, committed and merged into a folder", async () => {
  const { url } = await gatewayOfTest();
  const run = (...args: string[]) => new CommandProcess([...args, "--url", url]).result;
  const folder = await mkdtemp(join(tmpdir(), "changes-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const sh = async (script: string) => (await promisify(execFile)("sh", ["-ec", script], { cwd: folder })).stdout;
  await sh("mkdir below; git init -qb main; git -c user.name=Ada -c user.email=ada@example.com commit -q --allow-empty -m First");
  const repository = (await run("repositories", "add", folder)).output.trim();
  const turn = await run("run", "Write a greeting", "--agent", "coding-agent", "--mode", "auto", "--source", repository, "--json");
  expect(turn).toMatchObject({ code: 0 });
  const id = /"sessionId": ?"([^"]+)"/.exec(turn.output)?.[1] ?? "";

  const [listed, patch, early] = await Promise.all([
    run("sessions", "changes", id),
    run("sessions", "changes", id, "--patch"),
    run("sessions", "deliver", id),
  ]);
  expect(listed.output).toMatch(/^created +\+\d+ -0 +\S+ \(uncommitted\)\n\n1 file, /);
  expect(patch.output).toMatch(/^diff --git /);
  expect(early).toMatchObject({ code: 1, errors: expect.stringContaining("sessions commit") });
  const { output: commit } = await run("sessions", "commit", id, "--message", "Greet");
  await sh("echo mine > hello.mjs");
  expect((await run("sessions", "ship", id)).errors).toMatch(/\(CONFLICT\)\n {2}hello\.mjs\n.*ship \S+ --how apply/s);
  await sh("rm hello.mjs");
  const moved = await run("sessions", "deliver", id, "--how", "merge", "--expected-base", commit.trim());
  expect(moved).toMatchObject({ code: 1, errors: expect.stringMatching(/CONFLICT.*expectedBase/s) });
  const merge = () => run("sessions", "deliver", id, "--how", "merge", "--commit", commit.slice(0, 10));
  const notes = (await Promise.all([merge(), merge()])).map(({ errors }) => errors).sort();
  expect(notes).toEqual([expect.stringMatching(/^Merged/), expect.stringMatching(/^Nothing has changed/)]);
  expect(await sh("git status --porcelain; git rev-parse main")).toBe(commit);
  expect(await sh("git reflog -1")).toContain("merge diminuendo/write-a-greeting-");

  const [shown, forked] = await Promise.all([run("repositories", "show", join(folder, "below")), run("sessions", "fork", id)]);
  expect(shown.output).toContain(repository);
  expect(forked.output.trim()).not.toBe(id);
  const { output: fork } = await run("sessions", "show", forked.output.trim());
  expect(fork).toMatch(/Branch +diminuendo\/.*Write a greeting/s);
  expect(fork).toContain("Fork of ");
});
