import { once } from "node:events";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { onTestFinished } from "vitest";
import { pipeStream } from "../../../packages/network/pipe-stream.ts";

/** A proxy in front of a bucket. */
export interface FaultyBucket {
  /** Value for `OBJECTS_URL`. */
  readonly url: string;
  /** `absent` resets each connection, and `read-only` rejects writes as a full bucket does. */
  state: "working" | "absent" | "read-only";
}

/** Starts a proxy that ends with the test. */
export async function startFaultyBucket(objectsUrl: string): Promise<FaultyBucket> {
  const url = new URL(objectsUrl);
  const { hostname, port } = new URL(url.searchParams.get("endpoint") ?? "");
  const server = createServer((incoming, response) => {
    const { method, url: path, headers } = incoming;
    if (bucket.state === "absent") return void incoming.socket.destroy();
    if (bucket.state === "read-only" && method !== "GET" && method !== "HEAD") {
      return void incoming.resume().on("end", () => response.writeHead(403).end("<Error><Code>QuotaExceeded</Code></Error>"));
    }
    const passed = request({ hostname, port, method, path, headers }, (answer) => {
      pipeStream(answer, response.writeHead(answer.statusCode ?? 502, answer.headers));
    });
    pipeStream(
      incoming,
      passed.on("error", () => response.destroy()),
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close().closeAllConnections());
  url.searchParams.set("endpoint", `http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const bucket: FaultyBucket = { url: url.href, state: "working" };
  return bucket;
}
