import { EventEmitter, once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { WebSocket } from "ws";
import type { AnyServerEvent } from "../../../generated/gateway/events.ts";

/** Turns on one connection, below the limit of its messages. */
const TURNS_PER_CONNECTION = 10;
const PAUSE_MS = 30;
const SLOW_PAUSE_MS = 250;

/** Runs turn after turn in a session, on connection after connection, and notes everything that contradicts a whole log. */
export class BusyClient {
  readonly sessionId: string;
  /** The JSON of each event, in order. */
  readonly events: string[] = [];
  /** ID of each acknowledged turn, by its `clientTurnId`. */
  readonly acknowledged = new Map<string, string>();
  readonly problems: string[] = [];
  /** Whether it pauses longer between turns, which saves CPU time while a test only waits. */
  isSlow = false;
  readonly #url: () => string;
  readonly #text: string;
  readonly #ended = new Set<string>();
  readonly #news = new EventEmitter();
  readonly #running: Promise<void>;
  #socket: WebSocket | undefined;
  #epoch: string | undefined;
  #turn = 0;
  /** Whether this connection has got the reply to the current turn. */
  #isAcknowledged = false;
  #completed = 0;
  #isStopped = false;

  /** @param url returns the gateway for the next connection */
  constructor(sessionId: string, text: string, url: () => string) {
    this.sessionId = sessionId;
    this.#text = text;
    this.#url = url;
    this.#running = this.#run();
  }

  /** Resolves when two more turns are complete, so that one has begun after the call. */
  async progress(): Promise<void> {
    for (const target = this.#completed + 2; this.#completed < target && this.problems.length === 0;) await once(this.#news, "news");
  }

  /** Resolves when the next turn has started. */
  async turnStarted(): Promise<void> {
    await once(this.#news, "started");
  }

  /** Gives up the connection, as a client does whose gateway is silent. */
  reconnect(): void {
    this.#socket?.terminate();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.reconnect();
    await this.#running;
  }

  get #pauseMs(): number {
    return this.isSlow ? SLOW_PAUSE_MS : PAUSE_MS;
  }

  async #run(): Promise<void> {
    while (!this.#isStopped) {
      const socket = new WebSocket(`${this.#url().replace("http", "ws")}/ws`);
      this.#socket = socket;
      this.#isAcknowledged = false;
      const last = this.#turn + TURNS_PER_CONNECTION;
      socket.on("error", () => undefined).on("message", (data) => this.#hear(socket, String(data), last));
      await new Promise((resolve) => socket.once("close", resolve));
      await sleep(this.#pauseMs);
    }
  }

  #hear(socket: WebSocket, json: string, lastTurn: number): void {
    const { sessionId } = this;
    const event = JSON.parse(json) as AnyServerEvent;
    const clientTurnId = `turn-${this.#turn}`;
    const send = (message: object) => socket.send(JSON.stringify({ ...message, sessionId }));
    // After a lost connection, this repeats the turn that may have been accepted.
    const runTurn = () => send({ type: "run_turn", text: this.#text, clientTurnId: `turn-${this.#turn}`, whenBusy: "queue" });
    if (event.type === "authenticated") send({ type: "join_session", afterSeq: this.events.length, epoch: this.#epoch });
    else if (event.type === "state_snapshot") {
      if (this.#epoch !== undefined && event.resume !== "continued") this.#note(`A join with a cursor gave ${event.resume}.`);
      this.#epoch = event.epoch;
    } else if (event.type === "session_synced") runTurn();
    else if (event.type === "error") socket.terminate();
    else if (event.type === "ack") {
      const known = this.acknowledged.get(clientTurnId) ?? event.turnId;
      if (known !== event.turnId) this.#note(`${clientTurnId} was accepted twice.`);
      this.acknowledged.set(clientTurnId, known ?? "");
      this.#isAcknowledged = true;
    } else if ("seq" in event && "ts" in event) this.#add(event, json);
    if (!this.#isAcknowledged || !this.#ended.has(this.acknowledged.get(clientTurnId) ?? "")) return;
    this.#isAcknowledged = false;
    if (++this.#turn >= lastTurn) socket.terminate();
    else setTimeout(runTurn, this.#pauseMs);
  }

  #add(event: AnyServerEvent & { seq: number }, json: string): void {
    if (event.seq !== this.events.length + 1) this.#note(`The event ${event.seq} followed ${this.events.length}.`);
    this.events.push(json);
    if (event.type === "turn_complete" || event.type === "turn_error" || event.type === "turn_stopped") this.#ended.add(event.turnId ?? "");
    if (event.type === "turn_started") this.#news.emit("started");
    if (event.type === "turn_complete") this.#completed++;
    this.#news.emit("news");
  }

  #note(problem: string): void {
    this.problems.push(problem);
    this.#news.emit("news");
  }
}
