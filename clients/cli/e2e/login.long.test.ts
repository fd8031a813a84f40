import { mkdtemp, readdir, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { expect, onTestFinished, test } from "vitest";
import { IdentityGateway } from "../../../server/test/fixtures/identity-gateway.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("login waits until the person has allowed it; other commands then need no token, until logout", async () => {
  const folder = await mkdtemp(join(tmpdir(), "login-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const gateway = await IdentityGateway.start();
  const owner = await gateway.owner();
  const env = { DIMINUENDO_URL: gateway.url, XDG_CONFIG_HOME: folder };
  const run = (...args: string[]) => new CommandProcess(args, { env }).result;
  expect((await run("agents")).code).not.toBe(0);

  const login = new CommandProcess(["login"], { env });
  const code = await new Promise<string>((resolve) => {
    createInterface({ input: login.child.stdout as NodeJS.ReadableStream }).on("line", (line) => {
      const found = /allow the code (\w+)/.exec(line)?.[1];
      if (found !== undefined) resolve(found);
    });
  });
  expect((await owner.auth(`device?user_code=${code}`)).status).toBe(200);
  expect((await owner.auth("device/approve", { userCode: code })).status).toBe(200);
  expect(await login.result).toMatchObject({ code: 0, errors: "", output: expect.stringContaining("in the tenant main") });

  const [file = ""] = await readdir(join(folder, "diminuendo"));
  expect((await stat(join(folder, "diminuendo", file))).mode & 0o777).toBe(0o600);
  expect(await run("run", "Hello", "--agent", "echo")).toEqual({ code: 0, output: "Hello\n", errors: "" });
  expect((await run("logout")).code).toBe(0);
  expect((await run("agents")).code).not.toBe(0);
  expect((await owner.auth("sessions")).body.sessions).toHaveLength(1);
});
