import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { rest } from "../testing/rest.ts";
import { Stream } from "../testing/stream.ts";
import { sharedCluster } from "../testing/suite.ts";

const cluster = sharedCluster({ nodes: 2, patient: true });

/** Returns the examples of a page. The node that they add gets an address on this machine, and the successor is the second node. */
function printed(page: string, pattern: RegExp): string[][] {
  const text = readFileSync(new URL(`../../generated/reference/concordance/${page}.md`, import.meta.url), "utf8");
  const adapted = text.replaceAll(/"address": ".*"/g, `"address": "${cluster().addresses[2]}"`).replaceAll('"node2"', '"n2"');
  const examples = Array.from(adapted.matchAll(pattern), (match) => match.slice(1));
  expect(examples.length).toBeGreaterThan(10);
  return examples;
}

test("each example in the reference is accepted by a node", async () => {
  await cluster().add("node4");
  const [address = ""] = cluster().addresses;
  const requests = printed("rest", /^```http\n([A-Z]+) (\S+) HTTP[^{`]*(\{[^`]*)?```/gm);
  // The entry must exist before each of its reads.
  const writes = requests.filter(([method]) => method === "PUT");
  for (const [method = "", path = "", raw] of [...writes, ...requests, ...writes]) {
    const { status, body } = await rest(address, method, path, raw === undefined ? {} : { raw });
    expect(status, `${method} ${path} ${JSON.stringify(body)}`).toBe(200);
    await cluster().leader();
  }
  const stream = await Stream.open(address);
  for (const [call = ""] of printed("stream", /^```json\n(\{\s+"jsonrpc": "2.0",\s+"id": 1,\s+"method"[^`]*)```/gm)) {
    const { method, params } = JSON.parse(call);
    await stream.result(method, params);
  }
  stream.socket.close();
}, 60_000);
