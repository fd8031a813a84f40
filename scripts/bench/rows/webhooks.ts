import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { startGateway } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { percentile, report } from "../result.ts";

/*
 * The time from a change, when its entry is written to the journal, to the arrival of the request at the endpoint of a webhook.
 */

const CHANGES = 300;
const MAX_MS = 200;

await inTemporaryFolder(async (folder) => {
  const samples: number[] = [];
  let arrived = Promise.withResolvers<void>();
  const endpoint = createServer(async (request, response) => {
    const at = Date.now();
    const { time } = (await json(request)) as { time: string };
    samples.push(at - Date.parse(time));
    response.writeHead(204).end();
    arrived.resolve();
  }).listen(0, "127.0.0.1");
  await once(endpoint, "listening");
  const gateway = await startGateway(folder, 0, { WEBHOOK_ALLOW: "127.0.0.1" });
  const post = async (path: string, body: object) => {
    const headers = { "content-type": "application/json" };
    const response = await fetch(`http://127.0.0.1:${gateway.port}/api/v1${path}`, { method: "POST", headers, body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`${path} answers with ${response.status}.`);
    await response.arrayBuffer();
  };
  await post("/webhooks", { url: `http://127.0.0.1:${(endpoint.address() as AddressInfo).port}`, types: ["session.created"] });
  for (let change = 0; change < CHANGES; change++) {
    arrived = Promise.withResolvers();
    await post("/sessions", { agentType: "echo" });
    await arrived.promise;
  }
  await gateway.end();
  const target = { at: "most", value: MAX_MS } as const;
  report({
    row: "webhooks",
    figures: [
      { name: "journal entry to webhook request, p50", value: percentile(samples, 0.5), unit: "ms", target },
      { name: "journal entry to webhook request, p99", value: percentile(samples, 0.99), unit: "ms" },
    ],
  });
});
process.exit(0);
