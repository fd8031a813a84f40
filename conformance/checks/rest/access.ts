import type { OperationModel } from "@diminuendo/typespec-protocol/model";
import { type Examples, readExamples, smallestBody } from "../../negatives/examples.ts";
import { sampleOf } from "../../negatives/value-fields.ts";
import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import { neededPermissions } from "../../target/needed-permissions.ts";
import type { Json, JsonObject } from "../../trace/format.ts";
import type { HttpResponse } from "../../wire/peer.ts";

const FORBIDDEN = 403;
const NOT_FOUND = 404;
const DEVICE = "phone";
const UNKNOWN_IDS: PathIds = {};

/** Checks of authentication and permissions for every endpoint of the spec. */
export const ACCESS_CHECKS: readonly Check[] = [
  {
    id: "rest/access/tokens",
    covers: ["REST-AUTH-1"],
    about:
      "Every protected endpoint fails with UNAUTHENTICATED without a token and with AUTH_FAILED with a forged one; public endpoints need no token.",
    needs: {},
    async run(context) {
      for (const operation of authenticatedOperations(context)) {
        const answer = await callEndpoint(context, operation, UNKNOWN_IDS, null);
        const expected = { status: 401, headers: { "www-authenticate": { $matches: "^Bearer" } }, body: { code: "UNAUTHENTICATED" } };
        verifyMatch(expected, answer, "REST-AUTH-1");
      }
      // A signed link has its own token in its path.
      for (const operation of context.spec.gateway.operations.filter(({ authenticated, path }) => !authenticated && !path.includes("{"))) {
        const { status } = await callEndpoint(context, operation, UNKNOWN_IDS, null);
        verifyEqual(status, 200, "REST-AUTH-1", `${operation.path} requires a token.`);
      }
      // Stay below the limit of failed attempts per address. Requests without a token do not count.
      const some = authenticatedOperations(context).slice(0, context.limit("authenticationAttempts") - 1);
      for (const operation of some) {
        const answer = await callEndpoint(context, operation, UNKNOWN_IDS, "forged");
        verifyMatch({ status: 401, body: { code: "AUTH_FAILED" } }, answer, "REST-AUTH-1");
      }
    },
  },
  {
    id: "rest/access/roles",
    covers: ["REST-ROLE-1"],
    about: "For every role, endpoints without permission fail with FORBIDDEN and have no effect, and all others do not.",
    needs: {},
    async run(context) {
      const place = await createResources(context);
      const before = await visibleState(context, place);
      for (const { name: role, permissions } of context.spec.gateway.roles) {
        for (const operation of authenticatedOperations(context)) {
          const isAllowed = neededPermissions(operation).every((permission) => permissions.includes(permission));
          const what = `${role}: ${operation.method} ${operation.path}`;
          if (isAllowed) {
            // Call endpoints that the role may use with unknown ids, so that they have no effect.
            const isHarmless = operation.method === "GET" || (operation.method !== "PUT" && operation.path.includes("{"));
            if (!isHarmless) continue;
            const { status } = await callEndpoint(context, operation, UNKNOWN_IDS, role);
            verify(status !== FORBIDDEN, "REST-ROLE-1", `The call was forbidden: ${what}`, status);
            continue;
          }
          const { status, body } = await callEndpoint(context, operation, place, role);
          verifyMatch({ status: FORBIDDEN, body: { code: "FORBIDDEN" } }, { status, body, what }, "REST-ROLE-1");
        }
      }
      verifyEqual(await visibleState(context, place), before, "REST-ROLE-1", "A forbidden request had an effect.");
    },
  },
  {
    id: "rest/access/operators",
    covers: ["REST-OPERATOR-1"],
    about: "Every endpoint for operators fails with UNAUTHENTICATED without a token, and with FORBIDDEN for the owner of a tenant.",
    needs: {},
    async run(context) {
      for (const operation of context.spec.gateway.operations.filter(({ forOperators }) => forOperators)) {
        for (const [as, code] of [
          [null, "UNAUTHENTICATED"],
          ["owner", "FORBIDDEN"],
        ] as const) {
          const { body } = await callEndpoint(context, operation, UNKNOWN_IDS, as);
          verifyMatch({ body: { code } }, { body, what: `${operation.method} ${operation.path}` }, "REST-OPERATOR-1");
        }
      }
    },
  },
  {
    id: "rest/access/tenants",
    covers: ["REST-TENANT-1"],
    about: "Every endpoint gives the owner of another tenant the same answer for existing and unknown resources.",
    needs: {},
    async run(context) {
      const place = await createResources(context);
      const before = await visibleState(context, place);
      for (const operation of authenticatedOperations(context).filter(({ path }) => path.includes("{"))) {
        // `PUT` creates a device of the caller. Repositories are GitHub's, and belong to no tenant.
        if (operation.method === "PUT" || operation.path.startsWith("/api/v1/github/")) continue;
        const headers = { "x-request-id": "same" };
        const answers = [];
        for (const there of [place, UNKNOWN_IDS]) answers.push(await callEndpoint(context, operation, there, "stranger", headers));
        const [existing, missing] = answers.map(({ status, body }) => ({ status, body }));
        verifyEqual(missing?.status, NOT_FOUND, "REST-TENANT-1", `${operation.method} ${operation.path} found an unknown resource.`);
        verifyEqual(existing, missing, "REST-TENANT-1", `${operation.method} ${operation.path} reveals a resource of another tenant.`);
      }
      for (const operation of authenticatedOperations(context).filter(({ path, method }) => method === "GET" && !path.includes("{"))) {
        const text = JSON.stringify((await callEndpoint(context, operation, place, "stranger")).body);
        for (const id of [String(place["sessionId"]), String(place["projectId"]), "Secret"]) {
          verify(!text.includes(id), "REST-TENANT-1", `${operation.path} reveals data of another tenant.`, text);
        }
      }
      verifyEqual(await visibleState(context, place), before, "REST-TENANT-1", "A request from another tenant had an effect.");
    },
  },
];

/** Creates one of each resource that a path can name. */
async function createResources(context: CheckContext): Promise<PathIds> {
  const made = async (path: string, body: JsonObject) =>
    String(((await context.request({ method: "POST", path, body })).body as JsonObject)["id"]);
  const sessionId = await made("/api/v1/sessions", { agentType: "scripted", name: "Secret" });
  const projectId = await made("/api/v1/projects", { name: "Secret" });
  await context.request({ method: "PUT", path: `/api/v1/me/devices/${DEVICE}`, body: { name: "Secret" } });
  await context.request({ method: "PATCH", path: "/api/v1/settings", body: { settings: { kept: "Secret" } } });
  await context.request({ method: "PATCH", path: "/api/v1/me/preferences", body: { preferences: { kept: "Secret" } } });
  return { sessionId, projectId, deviceId: DEVICE };
}

/** Reads everything that the owner can see, to detect changes. */
async function visibleState(context: CheckContext, { sessionId, projectId }: PathIds): Promise<Json[]> {
  const paths = [
    `sessions/${sessionId}`,
    `sessions/${sessionId}/events`,
    "sessions?includeArchived=true",
    `projects/${projectId}`,
    "projects",
    "me/devices",
    "me/preferences",
    "settings",
  ];
  const state: Json[] = [];
  for (const path of paths) state.push((await context.request({ method: "GET", path: `/api/v1/${path}` })).body);
  return state;
}

/** IDs of resources by the name of their path parameter. Other parameters get a valid value that names no resource. */
type PathIds = Readonly<Record<string, string>>;

let examples: Examples | undefined;

/** Returns the endpoints for the members of a tenant. */
function authenticatedOperations({ spec }: CheckContext): OperationModel[] {
  return spec.gateway.operations.filter(({ authenticated, forOperators }) => authenticated && !forOperators);
}

/** Sends a well-formed request to an endpoint. @throws RuleBroken if the response does not match the spec */
async function callEndpoint(
  context: CheckContext,
  operation: OperationModel,
  ids: PathIds,
  as: string | null,
  extraHeaders: Record<string, string> = {},
): Promise<HttpResponse> {
  const { gateway } = context.spec;
  examples ??= readExamples(gateway);
  let { path } = operation;
  const query = new URLSearchParams();
  const headers = { ...extraHeaders };
  for (const { wireName, in: place, schema } of operation.parameters.filter(({ required }) => required)) {
    const sample = String(sampleOf(gateway, schema));
    if (place === "path") path = path.replace(`{${wireName}}`, encodeURIComponent(ids[wireName] ?? sample));
    else if (place === "query") query.set(wireName, sample);
    else headers[wireName] = sample;
  }
  const body = operation.body === null ? {} : { body: smallestBody(gateway, operation.body, examples) as Json };
  return context.request({ method: operation.method, path: query.size === 0 ? path : `${path}?${query}`, as, headers, ...body });
}
