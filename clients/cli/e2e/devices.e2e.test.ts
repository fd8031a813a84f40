import { expect, test } from "vitest";
import { startTunnel } from "../../../server/features/pairing/testing/test-tunnel.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("a device is paired through the tunnel of --url, listed and removed", async () => {
  const gateway = await startTestGateway({ config: { ownerOnly: true } });
  const { url } = await startTunnel(gateway);
  const run = (...args: string[]) => new CommandProcess(args, { env: { DIMINUENDO_URL: gateway.url } }).result;
  const { output: link } = await run("pair", "--url", url);
  await fetch(link, { method: "POST", redirect: "manual", headers: { "user-agent": "(iPhone) Safari/605" } });
  const [, id = ""] = /^(\S+) +Safari on iPhone/m.exec((await run("devices", "list")).output) ?? [];
  expect(await run("devices", "remove", id)).toMatchObject({ code: 0, errors: "Revoked the device.\n" });
});
