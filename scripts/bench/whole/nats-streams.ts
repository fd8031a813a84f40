import { execFileSync, spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { type JetStreamClient, jetstream, StorageType } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { findPrograms, onPath } from "../../test/find-programs.ts";
import { freePort } from "../../test/free-port.ts";
import { inTemporaryFolder, killAfterFailure } from "../processes.ts";
import { times } from "./echo-load.ts";
import { AGENT_SCRIPT, type Deliver, measureStreams, type Prompt, type StreamSample, WATCHERS } from "./stream-load.ts";

/** Returns the installed server of NATS; null if there is none. Debian puts it outside of a user's `PATH`. */
export function findNats(): { path: string; name: string } | null {
  const path = onPath("nats-server") ?? findPrograms("nats-server", "/usr/sbin")[0] ?? null;
  return path === null ? null : { path, name: execFileSync(path, ["-v"], { encoding: "utf8" }).trim().replace("nats-server:", "NATS") };
}

/** Measures NATS JetStream under the streaming load. This process publishes the agents' lines, which does not count as work of NATS. */
export function streamThroughNats(path: string): Promise<StreamSample> {
  return inTemporaryFolder(async (folder) => {
    const port = await freePort();
    const args = ["--jetstream", "--store_dir", folder, "--addr", "127.0.0.1", "--port", String(port)];
    const server = spawn(path, args, { stdio: ["ignore", "ignore", "pipe"] });
    killAfterFailure(server);
    await untilReady(server.stderr);
    server.stderr.resume();
    const sessions = new NatsSessions(port);
    const sample = await measureStreams(Number(server.pid), (deliver, index) => sessions.open(`session-${index}`, deliver));
    await sessions.close();
    server.kill("SIGKILL");
    await once(server, "exit");
    return sample;
  });
}

async function untilReady(log: Readable): Promise<void> {
  let last = "";
  for await (last of createInterface({ input: log })) if (last.includes("Server is ready")) return;
  throw new Error(`nats-server exited before it was ready: ${last}`);
}

/** Agents with one stream each. Every agent and watcher has its own connection. */
class NatsSessions {
  readonly #port: number;
  readonly #cleanUps: (() => unknown)[] = [];

  constructor(port: number) {
    this.#port = port;
  }

  async open(name: string, deliver: Deliver): Promise<Prompt> {
    const publisher = await this.#connect();
    await (await publisher.jetstreamManager()).streams.add({ name, subjects: [name], storage: StorageType.File });
    const watchers = await times(WATCHERS, () => this.#watch(name, deliver));
    const agent = spawn("bash", [AGENT_SCRIPT], { stdio: ["pipe", "pipe", "inherit"] });
    this.#cleanUps.push(() => agent.kill());
    // A line that is not acknowledged fails the row as an unhandled rejection.
    createInterface({ input: agent.stdout }).on("line", (line) => void publisher.publish(name, line));
    return (text) => {
      const params = { sessionId: "s", prompt: [{ type: "text", text }] };
      agent.stdin.write(`${JSON.stringify({ jsonrpc: "2.0", id: 1, method: "session/prompt", params })}\n`);
      return Promise.all(watchers.map((watcher) => once(watcher, "turnEnd")));
    };
  }

  async close(): Promise<void> {
    for (const cleanUp of this.#cleanUps.toReversed()) await cleanUp();
  }

  /** Reads with an ordered consumer, which like a client of the gateway acknowledges nothing. */
  async #watch(name: string, deliver: Deliver): Promise<EventEmitter> {
    const watcher = new EventEmitter();
    const consumer = await (await this.#connect()).consumers.get(name);
    const messages = await consumer.consume({
      callback: (message) => {
        const line = message.string();
        deliver(line.includes("agent_message_chunk") ? "text" : "tool", line);
        if (line.includes("stopReason")) watcher.emit("turnEnd");
      },
    });
    this.#cleanUps.push(() => messages.stop());
    return watcher;
  }

  async #connect(): Promise<JetStreamClient> {
    const connection = await connect({ servers: `127.0.0.1:${this.#port}`, reconnect: false });
    this.#cleanUps.push(() => connection.close());
    return jetstream(connection, { timeout: 60_000 });
  }
}
