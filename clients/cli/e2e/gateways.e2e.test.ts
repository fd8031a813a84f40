import { expect, test } from "vitest";
import { answer, startWaitingTurn } from "../../../server/features/gateways/testing/waiting-turn.ts";
import { GatewayProcess } from "../../../server/test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { TestClient } from "../../../server/test/fixtures/test-client.ts";
import { gatewaysNamed } from "../commands/operations/gateway-names.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("a gateway is named by its name, its host, or a prefix of its ID", () => {
  const [one, two] = [
    { id: "abcd1111", name: "web:8080" },
    { id: "abcd2222", name: "web:8081" },
  ];
  const named = (text: string) => gatewaysNamed([one, two], text);
  expect(["web:8081", "web", "ABCD1", "abcd", "abc", "we"].map(named)).toEqual([[two], [one, two], [one], [one, two], [], []]);
});

test("drain waits for the running turn, on the host and through the API, and the gateway exits with 0", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder() });
  const run = (...args: string[]) => new CommandProcess(args, { env: { DIMINUENDO_URL: gateway.url } }).result;
  const client = await TestClient.connect(gateway.url);
  const turn = await startWaitingTurn(client);
  const [, name = ""] = /^(\S+) +\w{8} +serving +1 +session:1 /m.exec((await run("gateways", "list")).output) ?? [];
  expect((await run("gateways", "claims", name)).output).toContain(turn.sessionId);
  expect(await run("drain", "nobody")).toMatchObject({ code: 1, errors: expect.stringContaining("No gateway nobody is running.") });

  const onHost = run("drain", "--data-dir", gateway.dataDir);
  await expect.poll(async () => (await fetch(`${gateway.url}/ready`)).status).toBe(503);
  expect(JSON.parse((await run("drain", name, "--no-wait", "--json")).output)).toMatchObject({ name, ended: false });
  await answer(client, turn);
  expect((await client.turnEnd(turn.turnId)).type).toBe("turn_complete");
  expect(await onHost).toMatchObject({ code: 0, output: "The gateway has exited.\n" });
  expect(await gateway.end("SIGKILL")).toBe(0);
  expect(await run("drain", "--data-dir", gateway.dataDir)).toMatchObject({ code: 1, errors: expect.stringContaining("No gateway runs") });
});
