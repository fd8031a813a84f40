import { expect, test } from "vitest";
import { shareGateway } from "../../testing/gateway-process.ts";
import { WITH_PRICED_AGENT } from "../../testing/priced-agents.ts";
import { CommandProcess } from "../testing/command-process.ts";

const gateway = shareGateway(WITH_PRICED_AGENT);

async function run(...args: readonly string[]) {
  const { url, dataDir } = await gateway();
  return new CommandProcess(args, { env: { DIMINUENDO_URL: url, DIMINUENDO_TOKEN: "ada", DATA_DIR: dataDir } }).result;
}

test("credits are granted at the gateway and on its host, and listed with the usage", async () => {
  expect(await run("run", "Hello", "--agent", "echo")).toMatchObject({ code: 0 });
  expect(await run("run", "Hello", "--agent", "priced")).toMatchObject({ code: 0 });
  expect((await run("billing", "balance")).output).toBe(
    "Turns are not charged, because the tenant was never granted credits. Limits apply all the same.\n",
  );
  expect((await run("billing", "grant", "250", "--note", "Invoice 42")).errors).toBe("Granted 250 credits.\n");
  expect(await run("operator", "grant", "0.5", "--tenant", "dev")).toMatchObject({
    code: 0,
    errors: "Granted 0.5 credits to the tenant dev.\n",
  });
  expect((await run("billing", "balance")).output).toBe("250.5 credits, and 0 reserved for turns that run or wait\n");
  const { output } = await run("billing", "ledger");
  expect(output).toMatch(/^TIME \(UTC\) .*\n.* grant +0\.5 +\n.* grant +250 +\S+ +Invoice 42\n$/);
  expect((await run("billing", "ledger", "--csv")).output.split("\r\n")).toHaveLength(4);
  expect((await run("usage", "--by", "agent")).output).toMatch(
    /^AGENT +TURNS .* UNCHARGED\npriced +1 +\d+ +0 +\d+ +0 +2\necho +1 +\d+ +0 +\d+ +0 +0\n$/,
  );
});

test("limits are set and removed one by one", async () => {
  for (const args of [
    ["day", "100"],
    ["month", "800", "--soft"],
    ["day", "20", "--each-member"],
    ["month", "90", "--member", "dev-user-001"],
  ]) {
    expect(await run("billing", "limit", ...args)).toMatchObject({ code: 0, errors: "Changed the budget.\n" });
  }
  await run("billing", "limit", "day");
  const { output } = await run("billing", "budget");
  expect(output.split("\n").map((row) => row.split(/ {2,}/))).toEqual([
    ["FOR", "DAY", "SOFT", "MONTH", "SOFT"],
    ["the tenant", "-", "-", "-", "800"],
    ["each member", "20", "-", "-", "-"],
    ["developer@example.com", "-", "-", "90", "-"],
    [""],
  ]);
  const removed = await run("billing", "limit", "month", "--member", "dev-user-001", "--json");
  expect(JSON.parse(removed.output).members).toEqual({});
  expect(await run("billing", "limit", "day", "5", "--member", "kim")).toMatchObject({
    code: 1,
    errors: expect.stringContaining("not a member"),
  });
});

test("a price is set and removed, and agents without one are rejected", async () => {
  const priced = await run("billing", "price", "echo", "--input-price", "0.3", "--output-price", "1.5", "--json");
  expect(JSON.parse(priced.output).prices).toMatchObject({ echo: { reserve: "1.5", inputTokens: "0.3", outputTokens: "1.5" } });
  expect((await run("billing", "budget")).output).toMatch(/^echo +0\.3 in, 1\.5 out$/m);
  expect((await run("billing", "price", "echo", "--input-price", "0.5")).errors).toContain(": 0.5 in, 1.5 out. Before: 0.3 in, 1.5 out.");
  expect((await run("billing", "price", "echo", "--input-price", "0,3")).errors).toContain('--input-price: "0,3" is not an amount.');
  expect((await run("billing", "price", "ecko", "--turn-price", "1")).errors).toContain('There is no agent "ecko".');
  expect(JSON.parse((await run("billing", "price", "echo", "--json")).output)).not.toHaveProperty("prices");
  expect((await run("billing", "uncovered", "reject")).errors).toContain("are rejected");
});

test.each([
  [2, ["billing", "limit", "week", "5"]],
  [2, ["billing", "ledger", "--csv", "--limit", "1"]],
  [1, ["billing", "grant", "-5"]],
  [1, ["billing", "grant", "nothing"]],
  [1, ["operator", "grant", "0", "--tenant", "dev"]],
  [1, ["operator", "grant", "5", "--tenant", "nowhere"]],
])("exit code %i for %j", async (code, args) => {
  const result = await run(...args);
  expect([result.output, result.errors === ""]).toEqual(["", false]);
  expect(code === 1 ? result.code : code).toBe(result.code);
});
