import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import type { RoomEventPage } from "../../../generated/gateway/types.ts";
import { startBalancer } from "../../../scripts/cluster/balancer.ts";
import { openSocket } from "../../features/rooms/testing/socket-io-client.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

const SENDERS = 4;
/** Number of events between two faults. */
const STRETCH = 40;
const RETRY_MS = 20;

/** Events as a client has received them, and how it has entered the room each time. */
class Watcher {
  readonly events: string[] = [];
  readonly resumes: string[] = [];
  readonly #epoch: string;

  constructor(epoch: string) {
    this.#epoch = epoch;
  }

  get cursor() {
    return { roomId: "chat", epoch: this.#epoch, afterSeq: this.events.length };
  }

  async watchWebSocket(url: string, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const client = TestClient.open(url);
      client.socket.on("message", (frame) => {
        const event = JSON.parse(String(frame));
        if (event.type === "authenticated") client.send({ type: "join_room", ...this.cursor });
        else if (event.type === "room_joined") this.resumes.push(event.resume);
        else if (event.type === "room_event") this.events.push(`${event.seq} ${event.data}`);
        else if (event.type === "error") client.socket.terminate();
      });
      await client.closed;
      await delay(RETRY_MS);
    }
  }

  watchSocketIo(url: string): void {
    // The empty `pid` turns off recovery, which would send the same events as the join if the owner is still the same.
    const socket = openSocket(url, { transports: ["polling"], auth: { pid: "" } });
    socket.on("dialogue:event", ({ data }, cursor: string) => this.events.push(`${cursor.split(".").at(-1)} ${data}`));
    socket.on("connect", () =>
      socket.emit("dialogue:join", this.cursor, ({ ok, resume }: { ok: boolean; resume: string }) => ok && this.resumes.push(resume)),
    );
  }
}

test("clients continue in the same epoch when the owner is drained or killed: nothing acknowledged is lost, doubled or reordered", async () => {
  const cluster = await startTestCluster();
  const [drained, killed] = await Promise.all([cluster.spawn({ DRAIN_DELAY: "0" }), cluster.spawn()]);
  const balancer = await startBalancer({ port: 0, targets: [drained.url, killed.url] });
  const stop = new AbortController();
  onTestFinished(() => {
    stop.abort();
    return balancer.close();
  });
  const call = (url: string, path: string, body?: object) =>
    fetch(`${url}/api/v1/rooms${path}`, {
      headers: { "content-type": "application/json", connection: "close" },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    });
  const page = async (url: string, query = "") => (await (await call(url, `/chat/events${query}`)).json()) as RoomEventPage;
  await expect.poll(async () => (await call(drained.url, "", { id: "chat", name: "Chat" })).status).toBeOneOf([201, 409]);
  const { epoch } = await page(drained.url);
  const watchers = [new Watcher(epoch), new Watcher(epoch)] as const;
  void watchers[0].watchWebSocket(balancer.url, stop.signal);
  watchers[1].watchSocketIo(balancer.url);

  const acknowledged: string[] = [];
  let isSending = true;
  const send = async (sender: number) => {
    for (let count = 0; isSending && !stop.signal.aborted; count++) {
      const data = `${sender}-${count}`;
      while (!stop.signal.aborted) {
        const sending = call(balancer.url, "/chat/events", { event: "message", data, clientEventId: data });
        const { seq } = await sending.then((response) => response.json() as Promise<{ seq?: number }>).catch(() => ({ seq: undefined }));
        if (seq !== undefined) {
          acknowledged[seq - 1] = `${seq} ${data}`;
          break;
        }
        await delay(RETRY_MS);
      }
    }
  };
  const senders = Array.from({ length: SENDERS }, (_, sender) => send(sender));
  const received = () => Math.min(...watchers.map(({ events }) => events.length));
  const progress = () => expect.poll(received).toBeGreaterThan(acknowledged.length + STRETCH);

  await progress();
  expect(await drained.end("SIGQUIT")).toBe(0);
  await progress();
  const last = await cluster.start();
  balancer.add(last.url);
  await progress();
  await killed.kill();
  await cluster.declareGone(killed);
  await last.cluster.membership.refresh();
  await progress();
  isSending = false;
  await Promise.all(senders);

  await expect.poll(received).toBe(acknowledged.length);
  for (const { events, resumes } of watchers) {
    expect(events).toEqual(acknowledged);
    expect(resumes.length).toBeGreaterThanOrEqual(3);
    expect(new Set(resumes)).toEqual(new Set(["continued"]));
  }
  expect(await page(last.url, "?limit=1")).toMatchObject({ epoch, lastSeq: acknowledged.length });
  expect(await cluster.query("SELECT FROM takeovers WHERE key LIKE 'rooms/%'")).toHaveLength(1);
});
