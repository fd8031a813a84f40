import { type Case, endpoint, header, inChat, openapi, POST, response, set } from "./edits.ts";

/** Edits of endpoints. */
export const ENDPOINT_CASES: Case[] = [
  {
    name: "an endpoint gone",
    edit: inChat((chat) => chat.operations.pop()),
    told: [["endpoint-removed", POST, true]],
    undo: [["endpoint-added", POST, false]],
  },
  {
    name: "an endpoint of another method",
    edit: set(endpoint, { method: "PUT" }),
    told: [
      ["endpoint-removed", POST, true],
      ["endpoint-added", "PUT /rooms/{room}", false],
    ],
  },
  { name: "an endpoint named otherwise", edit: set(endpoint, { name: "post" }), told: [["endpoint-renamed", POST, false]] },
  {
    name: "an endpoint with a further permission",
    edit: set(endpoint, { furtherPermissions: ["room:read"] }),
    told: [["permission-required", POST, true]],
    undo: [["permission-dropped", POST, false]],
  },
  {
    name: "an endpoint without permission",
    edit: set(endpoint, { permission: null }),
    told: [["permission-dropped", POST, false]],
    undo: [["permission-required", POST, true]],
  },
  {
    name: "an endpoint for everyone",
    edit: set(endpoint, { authenticated: false }),
    told: [["authentication-changed", POST, false]],
    undo: [["authentication-changed", POST, true]],
  },
  { name: "an endpoint with a stronger key", edit: set(endpoint, { access: "write" }), told: [["access-changed", POST, true]] },
  {
    name: "an endpoint without a session",
    edit: set(endpoint, { sessionParameter: null }),
    told: [["session-check-changed", POST, false]],
  },
  {
    name: "an endpoint for long-running work",
    edit: set(endpoint, { longRunning: { property: "state", running: ["open"], needsPerson: [], final: ["closed"] } }),
    told: [],
    undo: [["wait-changed", POST, true]],
  },
  { name: "an endpoint does not end with a code", edit: set(endpoint, { errors: [] }), told: [["error-not-raised", POST, false]] },
  {
    name: "a parameter gone",
    edit: ({ endpoint }) => endpoint.parameters.splice(1, 1),
    told: [["parameter-removed", `${POST} ?limit`, true]],
    undo: [["parameter-added", `${POST} ?limit`, false]],
  },
  {
    name: "a needed header gone",
    edit: ({ endpoint }) => endpoint.parameters.pop(),
    told: [["parameter-removed", `${POST} header idempotency-key`, true]],
    undo: [["parameter-added", `${POST} header idempotency-key`, true]],
  },
  {
    name: "a header need not be",
    edit: ({ endpoint }) => Object.assign(endpoint.parameters[2] ?? {}, { required: false }),
    told: [["parameter-optional", `${POST} header idempotency-key`, false]],
    undo: [["parameter-required", `${POST} header idempotency-key`, true]],
  },
  {
    name: "a parameter's bound",
    edit: ({ endpoint }) => Object.assign(endpoint.parameters[1]?.schema ?? {}, { maximum: 8 }),
    told: [["bound-narrowed", `${POST} ?limit maximum`, true]],
    undo: [["bound-widened", `${POST} ?limit maximum`, false]],
  },
  {
    name: "a parameter's default",
    edit: ({ endpoint }) => Object.assign(endpoint.parameters[1]?.schema ?? {}, { default: 6 }),
    told: [["default-changed", `${POST} ?limit`, true]],
  },
  { name: "no body", edit: set(endpoint, { body: null }), told: [["body-removed", POST, true]], undo: [["body-added", POST, false]] },
  {
    name: "a body need not be",
    edit: (after) => Object.assign(openapi(after).requestBody ?? {}, { required: false }),
    told: [["body-optional", POST, false]],
    undo: [["body-required", POST, true]],
  },
  {
    name: "a body that is not taken as text",
    edit: (after) => delete openapi(after).requestBody?.content?.["text/plain"],
    told: [["body-type-removed", POST, true]],
    undo: [["body-type-added", POST, false]],
  },
  {
    name: "a success gone",
    edit: ({ endpoint }) => endpoint.responses.shift(),
    told: [["response-removed", POST, true]],
    undo: [["response-added", POST, false]],
  },
  {
    name: "an answer for those who have it already",
    edit: ({ endpoint }) => endpoint.responses.push({ status: 304, doc: "", headers: [], content: {} }),
    told: [["response-added", POST, false]],
    undo: [["response-removed", POST, true]],
  },
  {
    name: "a failure gone",
    edit: ({ endpoint }) => endpoint.responses.pop(),
    told: [["response-removed", POST, false]],
    undo: [["response-added", POST, false]],
  },
  {
    name: "a header of the answer gone",
    edit: set(response, { headers: [] }),
    told: [["response-header-removed", `${POST} 200`, true]],
    undo: [["response-header-added", `${POST} 200`, false]],
  },
  {
    name: "a header of the answer that may be missing",
    edit: (after) => delete header(after).required,
    told: [["response-header-optional", `${POST} 200 etag`, true]],
    undo: [["response-header-required", `${POST} 200 etag`, false]],
  },
  {
    name: "a header of the answer with a number",
    edit: (after) => (header(after).schema = { type: "integer" }),
    told: [["type-changed", `${POST} 200 etag`, true]],
  },
  {
    name: "a header of the answer whose type is longer",
    edit: ({ openapi }) => Object.assign(openapi["chat"]?.components?.schemas?.["Stamp"] ?? {}, { maxLength: 21 }),
    told: [["bound-widened", "Stamp maxLength", true]],
    undo: [["bound-narrowed", "Stamp maxLength", false]],
  },
  {
    name: "no answer as text",
    edit: (after) => delete response(after).content["text/plain"],
    told: [["response-type-removed", `${POST} 200`, true]],
    undo: [["response-type-added", `${POST} 200`, false]],
  },
  {
    name: "callers say otherwise who they are",
    edit: (after) => (openapi(after).security = [{ Cookie: [] }]),
    told: [["security-changed", POST, true]],
  },
  {
    name: "callers may say otherwise, too, who they are",
    edit: (after) => openapi(after).security?.push({ Cookie: [] }),
    told: [["security-changed", POST, false]],
    undo: [["security-changed", POST, true]],
  },
  {
    name: "callers need not say who they are",
    edit: (after) => (openapi(after).security = []),
    told: [["security-changed", POST, false]],
    undo: [["security-changed", POST, true]],
  },
];
