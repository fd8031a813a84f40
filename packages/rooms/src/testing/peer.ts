import { io, type ManagerOptions, type Socket } from "socket.io-client";
import { expect, onTestFinished } from "vitest";
import type { Acknowledgement, EventMessage } from "../protocol.ts";
import { expectAsSpecified } from "./spec-check.ts";

/** A message from the server: its name without `dialogue:`, and its arguments. */
// biome-ignore lint/suspicious/noExplicitAny: tests compare whole payloads
export type Message = [name: string, payload?: any, cursor?: string];

/** A client of the public `socket.io-client`, which records what it receives. It ends with the test. */
export class Peer {
  readonly socket: Socket;
  /** All messages so far. */
  readonly received: Message[] = [];
  userId = "";
  /** Number of messages that `next` and `rest` have passed. */
  #read = 0;
  #onMessage: () => void = () => {};

  constructor(url: string, auth: object, options: Partial<ManagerOptions> = {}) {
    this.socket = io(url, { auth, forceNew: true, transports: ["websocket"], reconnectionDelay: 1, reconnectionDelayMax: 20, ...options });
    const record = (...message: Message) => {
      this.received.push(message);
      this.#onMessage();
    };
    this.socket.onAny((name: string, ...args: [unknown, string]) => record(name.replace(/^dialogue:/, ""), ...args));
    this.socket.onAny((name: string, payload: unknown) => name.startsWith("dialogue:") && expectAsSpecified(name, payload));
    this.socket.on("disconnect", (reason) => record("disconnect", reason));
    this.socket.on("connect_error", (error: Error & { data?: unknown }) => {
      if (!this.socket.active) record("connect_error", { message: error.message, data: error.data });
    });
    onTestFinished(() => void this.socket.disconnect());
  }

  /** Connects, and waits for the greeting. */
  static async connect(url: string, auth: object, options?: Partial<ManagerOptions>): Promise<Peer> {
    const peer = new Peer(url, auth, options);
    await peer.until(() => peer.received.some(([name]) => name === "connected" || name === "connect_error"));
    expect(peer.received.map(([name]) => name)).toContain("connected");
    peer.userId = (await peer.next("connected")).userId;
    return peer;
  }

  /** Events of rooms so far. */
  get events(): EventMessage[] {
    return this.received.filter(([name]) => name === "event").map(([, event]) => event);
  }

  /** Returns the data of the events of a room so far. */
  dataOf(roomId: string): unknown[] {
    return this.events.filter((event) => event.roomId === roomId).map(({ data }) => data);
  }

  /** Sends a request without asking for an acknowledgement. */
  emit(name: string, ...args: unknown[]): void {
    this.socket.emit(`dialogue:${name}`, ...args);
  }

  /** Sends a request, and returns its acknowledgement. */
  request(name: string, ...args: unknown[]): Promise<Acknowledgement<Record<string, Message[1]>>> {
    return this.socket.emitWithAck(`dialogue:${name}`, ...args);
  }

  /** Sends a request that has to succeed. */
  async ok(name: string, ...args: unknown[]): Promise<Record<string, Message[1]>> {
    const acknowledgement = await this.request(name, ...args);
    expect(acknowledgement).toMatchObject({ ok: true });
    expectAsSpecified(`dialogue:${name} acknowledgement`, acknowledgement);
    return acknowledgement;
  }

  /** Enters rooms, and skips the replies. */
  async join(...roomIds: string[]): Promise<this> {
    for (const roomId of roomIds) await this.ok("join", { roomId });
    this.#read = this.received.length;
    return this;
  }

  /** Waits for the next message with a name, skipping others. Returns its payload. */
  async next(name: string): Promise<Message[1]> {
    const find = () => this.received.findIndex(([each], index) => index >= this.#read && each === name);
    await this.until(() => find() >= 0);
    this.#read = find() + 1;
    return this.received[this.#read - 1]?.[1];
  }

  /** Waits until the server has handled all requests. Returns the unread messages, without their cursors. */
  async rest(): Promise<Message[]> {
    await this.ok("listRooms");
    const end = this.received.findLastIndex(([name]) => name === "rooms");
    const messages = this.received.slice(this.#read).filter((_, index) => this.#read + index !== end);
    this.#read = this.received.length;
    return messages.map(([name, payload]) => [name, payload]);
  }

  /** Waits until messages make a condition true. */
  async until(isTrue: () => boolean): Promise<void> {
    while (!isTrue()) {
      await new Promise<void>((resolve) => {
        this.#onMessage = resolve;
      });
    }
  }
}
