import { execFile } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { gatewayOfTest } from "../../testing/new-tenants.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("two attempts are compared, a cell and their difference are read, and one is kept", async () => {
  const { url } = await gatewayOfTest();
  const run = (...args: string[]) => new CommandProcess([...args, "--url", url]).result;
  const folder = await mkdtemp(join(tmpdir(), "compare-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const script = "git init -qb main; git -c user.name=Ada -c user.email=ada@example.com commit -q --allow-empty -m First";
  await promisify(execFile)("sh", ["-ec", script], { cwd: folder });
  await run("repositories", "add", folder, "--test", "ls; test ! -e hello.mjs");

  const attempts = ["--source", folder, "--agent", "echo,name=Idle", "--agent", "coding-agent", "--approve", "--url", url];
  const started = await new CommandProcess(["compare", "start", "Write a greeting", ...attempts], { input: "Piped notes" }).result;
  expect(started).toMatchObject({ code: 0, errors: expect.stringMatching(/^2 attempts\. Up to 9 test runs/) });
  expect(started.output).toMatch(/\nA Idle +Pass .*\nB coding-agent +Fail /);
  const id = /\((\w+), ready\)/.exec(started.output)?.[1] ?? "";
  const [cell, diff] = await Promise.all([run("compare", "output", id, "B", "base"), run("compare", "diff", id, "Idle", "b")]);
  expect(cell).toMatchObject({ output: "hello.mjs\n", errors: expect.stringMatching(/^Fail, exit code 1/) });
  expect(diff.output).toContain("--- /dev/null\n+++ b/hello.mjs\n@@ -0,0 ");
  const kept = JSON.parse((await run("compare", "keep", id, "A", "--json")).output);
  expect(kept).toMatchObject({ state: "kept", keptSessionId: kept.attempts[0].sessionId });
  expect((await run("sessions", "export", kept.keptSessionId)).output).toMatch(/Write a greeting\s.*Piped notes/s);
});
