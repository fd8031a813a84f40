import { expect } from "vitest";
import type { NewRoom, Role, RoomEvent, RoomEventPage } from "../../../../generated/gateway/types.ts";
import { type SharedGatewayOptions, useGateway } from "../../../test/fixtures/shared-gateway.ts";
import type { TestClient } from "../../../test/fixtures/test-client.ts";
import type { TestGateway } from "../../../test/fixtures/test-gateway.ts";

/** Tokens of the tenant `acme`: its owner, two members and a viewer. */
export const OWNER = "acme~ada";
export const BOB = "acme~bob";
export const CAROL = "acme~carol";
export const VIEWER = "acme~vic";

const ROLES: Readonly<Record<string, Role>> = { bob: "member", carol: "member", vic: "viewer" };

/** Response with its parsed body. */
export interface Answer {
  status: number;
  headers: Headers;
  body: Record<string, unknown>;
}

export interface RoomsGateway extends TestGateway {
  /** Connection of the owner. */
  owner: TestClient;
  /** Sends a request to a path below `/api/v1/rooms`. */
  call(token: string, method: string, path: string, body?: unknown, headers?: Record<string, string>): Promise<Answer>;
  create(token: string, room: NewRoom): Promise<Answer>;
  /** Reads a page of events. */
  page(token: string, roomId: string, query?: string): Promise<RoomEventPage>;
}

/** Returns a gateway whose tenant `acme` has its members. */
export async function startRoomsGateway(options: SharedGatewayOptions = {}): Promise<RoomsGateway> {
  const gateway = await useGateway({ withTokens: true, ...options });
  const owner = await gateway.connect(OWNER);
  for (const [userId, role] of Object.entries(ROLES)) await owner.ask({ type: "manage_members", action: "add", userId, role });
  const call: RoomsGateway["call"] = async (token, method, path, body, headers = {}) => {
    const response = await gateway.request(method, `/api/v1/rooms${path}`, { token, headers, body });
    const text = await response.text();
    // On a busy machine, PostgreSQL may exceed the time limit of the configuration.
    if (options.env?.["DATABASE_URL"] && text.includes('"CONFIG_UNAVAILABLE"')) return call(token, method, path, body, headers);
    return { status: response.status, headers: response.headers, body: text === "" ? {} : JSON.parse(text) };
  };
  return Object.assign(gateway, {
    owner,
    call,
    async create(token, room) {
      const answer = await call(token, "POST", "", room);
      expect(answer.status, JSON.stringify(answer.body)).toBe(201);
      return answer;
    },
    page: async (token, roomId, query = "") => (await call(token, "GET", `/${roomId}/events${query}`)).body as unknown as RoomEventPage,
  } satisfies Omit<RoomsGateway, keyof TestGateway>);
}

/** Joins a room, and waits until its events are live. */
export async function joinRoom(client: TestClient, roomId: string, fields: Record<string, unknown> = {}) {
  const joined = await client.request({ type: "join_room", roomId, ...fields }, "room_joined");
  await client.next("room_synced", (synced) => synced.roomId === roomId);
  return joined;
}

export function trigger(client: TestClient, roomId: string, event: string, data?: unknown, fields: Record<string, unknown> = {}) {
  return client.request({ type: "trigger", roomId, event, data, ...fields }, "triggered");
}

/** Returns the events of rooms that a client has received, once all that was sent to it has arrived. */
export async function roomEvents(client: TestClient): Promise<RoomEvent[]> {
  await client.request({ type: "ping" }, "pong");
  return client.heard.filter((event) => event.type === "room_event");
}
