import { expect, test } from "vitest";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { CommandProcess } from "../testing/command-process.ts";

async function stage() {
  const { url } = await startTestGateway({ withTokens: true, config: { operators: ["olga"] } });
  const runAs = (token: string, ...args: string[]) =>
    new CommandProcess(args, { env: { DIMINUENDO_URL: url, DIMINUENDO_TOKEN: token } }).result;
  return { operator: (...args: string[]) => runAs("staff~olga", ...args), ada: (...args: string[]) => runAs("acme~ada", ...args) };
}

test("an operator creates, suspends and purges a tenant, whose members are told why nothing works", async () => {
  const { operator, ada } = await stage();
  const created = await operator("tenants", "create", "acme", "--name", "Acme Ltd.");
  expect(created).toMatchObject({ code: 0, output: expect.stringMatching(/^http\S+\/join\S+#acme\.\S+\n$/) });
  await operator("tenants", "suspend", "acme");
  expect((await operator("tenants", "list")).output).toMatch(/^acme +suspended +0 +0 +Acme Ltd\.$/m);
  for (const command of ["sessions", "members"]) {
    expect(await ada(command, "list"), command).toMatchObject({ code: 1, errors: expect.stringContaining("The tenant is suspended.") });
  }
  expect(await operator("tenants", "purge", "acme")).toMatchObject({ code: 2, errors: expect.stringContaining("Confirm with --name.") });
  expect(await operator("tenants", "purge", "acme", "--name", "Acme Ltd.")).toMatchObject({ code: 0 });
  expect((await operator("tenants", "show", "acme")).output).toMatch(/^State +purged since /m);
});

test("a flag keeps what a change omits", async () => {
  const { operator, ada } = await stage();
  await operator("flags", "set", "tabs", "--percentage", "100%", "--off", "acme", "--off", "globex");
  const changed = await operator("flags", "set", "tabs", "--on", "acme", "--json");
  expect(JSON.parse(changed.output)).toEqual({ name: "tabs", percentage: 100, onFor: ["acme"], offFor: ["globex"] });
  expect((await ada("flags", "enabled")).output).toBe("tabs\n");
  expect(await operator("flags", "delete", "tabs")).toMatchObject({ code: 0 });
  expect(await operator("flags", "list")).toMatchObject({ code: 0, output: "" });
});
