import type { JsonObject } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";
import type { FrameHandlers, Frames, Mutant, MutantRun, PassedAnswer, PassedRequest, TamperedWire } from "./mutant.ts";

export const JSON_TYPE = { "content-type": "application/json" };

/** Description of a mutant. */
export type MutantDescription = Pick<Mutant, "name" | "rule" | "about">;

/** Creates a mutant that changes the frames of WebSockets. `make` is called for each connection. */
export function onSocket(about: MutantDescription, make: () => FrameHandlers): Mutant {
  return { ...about, service: "gateway", begin: () => ({ socket: make }) };
}

/** Creates a mutant that changes the frames sent by the server. */
export function onServerFrame(about: MutantDescription, toClient: (frame: JsonObject, wire: TamperedWire) => Frames): Mutant {
  return onSocket(about, () => ({ toClient }));
}

/** Creates a mutant that changes the frames received by the server. */
export function onClientFrame(about: MutantDescription, toServer: (frame: JsonObject, wire: TamperedWire) => Frames): Mutant {
  return onSocket(about, () => ({ toServer }));
}

/** Creates a mutant that removes a parameter from the calls of a JSON-RPC method. */
export function ignoringParameter(about: MutantDescription, method: string, name: string): Mutant {
  return onClientFrame(about, (frame) =>
    frame["method"] === method && isObject(frame["params"])
      ? changed(frame, { params: changed(frame["params"], { [name]: undefined }) })
      : frame,
  );
}

/** Creates a mutant that confuses identities, by replacing the token of one with that of another. */
export function confusingIdentities(about: MutantDescription, impersonate: Readonly<Record<string, string>>): Mutant {
  return { ...about, service: "gateway", begin: () => ({ impersonate }) };
}

/** Creates a mutant that changes HTTP requests and responses. `begin` is called for each check. */
export function onHttp(about: MutantDescription, begin: () => Pick<MutantRun, "request" | "answer" | "streamHeaders" | "event">): Mutant {
  return { ...about, service: "gateway", begin };
}

/** Creates a mutant that changes HTTP requests, or responds to them itself. */
export function onRequest(about: MutantDescription, request: (request: PassedRequest) => PassedRequest | PassedAnswer): Mutant {
  return onHttp(about, () => ({ request }));
}

/** Creates a mutant that changes HTTP responses. */
export function onAnswer(about: MutantDescription, answer: (request: PassedRequest, answer: PassedAnswer) => PassedAnswer): Mutant {
  return onHttp(about, () => ({ answer }));
}

/** Returns a copy of a frame with changed fields. Undefined removes a field. */
export function changed(frame: JsonObject, fields: Record<string, JsonObject[string] | undefined>): JsonObject {
  return Object.fromEntries(
    Object.entries({ ...frame, ...fields }).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
  );
}

/** Removes a header from a request or a response. */
export function withoutHeader<T extends { headers: Record<string, string> }>(message: T, name: string): T {
  const { [name]: _gone, ...headers } = message.headers;
  return { ...message, headers };
}

/** Removes a query parameter from a request. */
export function withoutParameter(request: PassedRequest, name: string): PassedRequest {
  const url = new URL(request.path, "http://localhost");
  url.searchParams.delete(name);
  return { ...request, path: `${url.pathname}${url.search}` };
}

/** Replaces a part of the body of a request. */
export function replacedInBody(request: PassedRequest, part: RegExp | string, replacement: string): PassedRequest {
  return { ...request, body: Buffer.from(request.body.toString().replace(part, replacement)) };
}

/** Removes a field from the JSON body of a response, at any depth. */
export function withoutField(answer: PassedAnswer, name: string): PassedAnswer {
  return { ...answer, body: JSON.parse(JSON.stringify(answer.body, (key, value) => (key === name ? undefined : value))) };
}

/** Turns an error response into another error. */
export function withError(answer: PassedAnswer, status: number, code: string): PassedAnswer {
  return { ...answer, status, body: { ...(answer.body as object), status, code } };
}

/** Creates a mutant that changes the JSON object in some responses. @param route matches the method and the path, as in `GET /health` */
export function onBody(about: MutantDescription, route: RegExp, change: (body: JsonObject) => JsonObject, status = 200): Mutant {
  return onAnswer(about, ({ method, path }, answer) =>
    route.test(`${method} ${path}`) && answer.status === status && isObject(answer.body)
      ? { ...answer, body: change(answer.body) }
      : answer,
  );
}
