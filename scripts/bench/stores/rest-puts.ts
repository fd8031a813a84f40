import { Agent, request } from "node:http";
import { rate, VALUE } from "./measure.ts";

/** The HTTP request that writes a key. */
export interface RestPut {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body: object;
}

export function concordancePut(key: string): RestPut {
  return { method: "PUT", path: `/api/v1/kv/bench/${key}`, headers: { authorization: "Bearer dev" }, body: { value: VALUE } };
}

export function etcdPut(key: string): RestPut {
  return { method: "POST", path: "/v3/kv/put", body: { key: btoa(`bench/${key}`), value: btoa(VALUE) } };
}

/** Returns the puts per second over HTTP, after a second to warm up. @throws Error if one fails */
export async function restPutRate(url: string, putOf: (key: string) => RestPut, clients: number, seconds: number): Promise<number> {
  const agent = new Agent({ keepAlive: true });
  const put = (key: string) => send(url, putOf(key), agent);
  await rate(clients, 1, put);
  return rate(clients, seconds, put).finally(() => agent.destroy());
}

function send(url: string, { method, path, headers, body }: RestPut, agent: Agent): Promise<void> {
  return new Promise((resolve, reject) => {
    const sent = request(url + path, { method, agent, headers: { ...headers, "content-type": "application/json" } }, (response) => {
      if (response.statusCode === 200) response.resume().on("end", resolve);
      else reject(new Error(`${method} ${path} has failed with status ${response.statusCode}.`));
    });
    sent.on("error", reject).end(JSON.stringify(body));
  });
}
