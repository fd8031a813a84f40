import { spawn } from "node:child_process";
import { fdatasync, openSync, writeSync } from "node:fs";
import type { AddressInfo, Socket } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { WebSocketServer } from "ws";
import { LIMITS } from "../../../generated/gateway/limits.ts";

/*
 * Does only the work that streaming cannot avoid: it parses the lines of agents, numbers the events, and on each tick appends them to one
 * file and writes them to the watchers. It checks nothing, has no agent host and fills no database. Of `/ws`, it knows the messages of
 * the row `stream`. Arguments: data folder, command line of the agent. Prints the port.
 */

const SYNC_MS = 1000;

interface Update {
  sessionUpdate: string;
  content: { text: string };
}

class Session {
  readonly watchers: Socket[] = [];
  readonly #id: string;
  readonly #agent = spawn(command, args, { stdio: ["pipe", "pipe", "inherit"] });
  readonly #frames: Buffer[] = [];
  #text = "";
  #seq = 0;

  constructor(id: string) {
    this.#id = id;
    createInterface({ input: this.#agent.stdout }).on("line", (line) => {
      const update = (JSON.parse(line) as { params?: { update: Update } }).params?.update;
      if (update?.sessionUpdate === "agent_message_chunk") this.#text += update.content.text;
      else {
        this.#endText();
        this.#append({ type: update?.sessionUpdate ?? "turn_complete", update });
      }
    });
  }

  prompt(text: string): void {
    this.#agent.stdin.write(`${JSON.stringify({ id: 1, method: "session/prompt", params: { prompt: [{ type: "text", text }] } })}\n`);
  }

  /** Returns the frames of the events since the last call. */
  take(): Buffer {
    this.#endText();
    return Buffer.concat(this.#frames.splice(0));
  }

  #endText(): void {
    if (this.#text !== "") this.#append({ type: "text_delta", text: this.#text });
    this.#text = "";
  }

  #append(event: object): void {
    this.#frames.push(frameOf({ sessionId: this.#id, seq: ++this.#seq, ts: Date.now(), ...event }));
  }
}

const [folder = "", command = "", ...args] = process.argv.slice(2);
const log = openSync(join(folder, "log"), "a");
const sessions = new Map<string, Session>();

setInterval(commit, LIMITS.coalesceTime);
setInterval(() => fdatasync(log, () => undefined), SYNC_MS);

const server = new WebSocketServer({ host: "127.0.0.1", port: 0 }, () => {
  console.log(JSON.stringify({ port: (server.address() as AddressInfo).port }));
});
server.on("connection", (client, { socket }) => {
  socket.write(frameOf({ type: "authenticated" }));
  client.on("message", (data) => {
    const { type, ref, sessionId: id = String(sessions.size), text = "" } = JSON.parse(String(data)) as Record<string, string>;
    if (type === "create_session") sessions.set(id, new Session(id));
    if (type === "join_session") sessions.get(id)?.watchers.push(socket);
    if (type === "run_turn") sessions.get(id)?.prompt(text);
    socket.write(frameOf({ type: "ack", ref, session: { id } }));
  });
});

function commit(): void {
  const runs = Array.from(sessions.values(), (session) => ({ session, bytes: session.take() })).filter(({ bytes }) => bytes.length > 0);
  if (runs.length > 0) writeSync(log, Buffer.concat(runs.map(({ bytes }) => bytes)));
  for (const { session, bytes } of runs) for (const watcher of session.watchers) watcher.write(bytes);
}

/** Encodes a message of less than 64 KiB as a server's frame. */
function frameOf(message: object): Buffer {
  const payload = Buffer.from(JSON.stringify(message));
  const { length } = payload;
  return Buffer.concat([Buffer.from(length < 126 ? [0x81, length] : [0x81, 126, length >> 8, length & 255]), payload]);
}
