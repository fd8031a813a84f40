import { expect, test } from "vitest";
import { sh } from "../../../server/repositories/deliveries/testing/test-review.ts";
import { ADD_CALLER, RENAME, SHOP, startLanding, USE_NEW_NAME } from "../../../server/repositories/landings/testing/test-landings.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("sessions land in their order, although one cannot start, and a held one is reviewed and approved", async () => {
  const { gateway, folder, ...api } = await startLanding();
  const run = (...args: string[]) => new CommandProcess([...args, "--url", gateway.url]).result;
  const work = async (name: string, script: string, repair?: string) => {
    const id = await api.work(script, repair);
    await api.call("PATCH", `/sessions/${id}`, { name });
    return id.slice(0, 8);
  };
  const empty = await work("empty", "true");
  const rename = await work("rename", RENAME);
  const invoice = await work("invoice", ADD_CALLER, USE_NEW_NAME);
  const express = await work("express", ADD_CALLER.replaceAll("invoice", "express"), "printf 'true #\\033[2J\\n' > tests/express.sh");

  const landed = await run("land", empty, rename, invoice, express);
  expect(landed).toMatchObject({ code: 1, errors: expect.stringContaining(`${empty}  The session has no changes to land.`) });
  expect(landed.output).toMatch(/rename +landed\n.*invoice +landed\n +1 repair.*express +held\n.*\n\n2 of 3 landed, 1 after repairs/s);
  expect(landed.output).not.toMatch(/.{81}/);
  expect((await run("landings", "show", invoice)).output).toContain("-invoice() { fee; }\n+invoice() { price; }");
  const shown = await run("landings", "show", express);
  expect(shown.output).toMatch(/\n {4}.*not found.*New code that nobody has read:.*\n\+true #\[U\+001B\]\[2J\n$/s);
  const approval = /diminuendo (landings approve .*)/.exec(shown.errors)?.[1] ?? "";
  expect(await run(...approval.split(" "))).toMatchObject({ code: 0, output: expect.stringContaining("1 of 1 landed") });
  expect(await sh(folder, "git log --first-parent -3 --format=%s")).toBe("express\ninvoice\nrename");
});

test("the tests of a session decide the exit code, and their last result becomes outdated", async () => {
  const { gateway, ...api } = await startLanding(SHOP, { testCommand: "cat done.txt" });
  const sessionId = await api.work("echo Done > done.txt");
  const run = (...args: string[]) => new CommandProcess(["sessions", ...args, sessionId, "--url", gateway.url]).result;
  expect(await run("test")).toMatchObject({ code: 0, output: "Done\n", errors: expect.stringMatching(/Tests: passed.\n$/) });
  await api.post("/turns", { sessionId, text: "rm done.txt" });
  expect(await run("test", "--last")).toMatchObject({ output: "Done\n", errors: expect.stringContaining("outdated") });
  expect(await run("test")).toMatchObject({ code: 1, errors: expect.stringContaining("Tests: failed.") });
});
