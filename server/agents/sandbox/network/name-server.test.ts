import { duplexPair } from "node:stream";
import { buffer } from "node:stream/consumers";
import { expect, test } from "vitest";
import { NameServer } from "./name-server.ts";

function query(name: string, type = 1): Buffer {
  const labels = name.split(".").flatMap((label) => [label.length, ...Buffer.from(label)]);
  return Buffer.from([0, labels.length + 17, 7, 7, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0, ...labels, 0, 0, type, 0, 1]);
}

/** Returns the address of the last response; the response code of the first if that has no address. */
async function ask(server: NameServer, ...queries: Buffer[]) {
  const [client, connection] = duplexPair();
  const [response] = await Promise.all([buffer(client.end(Buffer.concat(queries))), server.serve(connection)]);
  return response[9] === 0 ? response.readUInt8(5) & 15 : response.subarray(-4).join(".");
}

test("a name gets its public address unless another has it, and never shows a private one", async () => {
  const known: Record<string, string[]> = { a: ["93.184.215.14"], b: ["93.184.215.14"], inner: ["10.0.0.5"], unknown: [] };
  const server = new NameServer(async (name) => known[name]);
  const answers = [];
  for (const name of ["A", "b", "inner", "forbidden", "b", "app.localhost", "unknown", "a b", "1.0.19.198.in-addr.arpa"])
    answers.push(await ask(server, query(name)));
  expect(answers).toEqual(["93.184.215.14", "198.19.0.1", "198.19.0.2", "198.19.0.3", "198.19.0.1", "127.0.0.1", 3, 3, 3]);
  expect(["93.184.215.14", "198.19.0.1", "198.19.0.4"].map((address) => server.nameOf(address))).toEqual(["a", "b", undefined]);
  expect(await ask(server, query("a", 28))).toBe(0);
});

test("the least recently used names are forgotten, and a malformed query ends the connection", async () => {
  const server = new NameServer(async () => undefined);
  await ask(server, ...Array.from({ length: 4096 }, (_, index) => query(`n${index}`)), query("n0"), query("last"));
  expect([server.nameOf("198.19.0.1"), server.nameOf("198.19.0.2")]).toEqual(["n0", undefined]);
  await expect(ask(server, Buffer.from([0, 1, 0]))).rejects.toThrow(RangeError);
});
