import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { verify, verifyEqual } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import type { HttpResponse } from "../../wire/peer.ts";

const CREATED = 201;
const OK = 200;
const CONFLICT = 409;
/** Number of concurrent requests. */
const AT_ONCE = 12;

/** Checks of repeated and concurrent requests. */
export const REPEAT_CHECKS: readonly Check[] = [
  {
    id: "rest/repeats/at-once",
    covers: ["REST-IDEMPOTENCY-1"],
    about: "Concurrent requests with the same idempotency key create one session, and every successful response names it.",
    needs: {},
    async run(context) {
      const headers = { "idempotency-key": "at-once" };
      const answers = await atOnce(() => create(context, { agentType: "scripted", name: "Once" }, headers));
      const made = answers.filter(({ status }) => status === CREATED);
      verify(made.length > 0, "REST-IDEMPOTENCY-1", "None of the requests succeeded.", answers);
      verifyEqual(new Set(made.map(idOf)).size, 1, "REST-IDEMPOTENCY-1", "The key created several sessions.");
      verifyEqual(
        made.filter(({ headers: { "idempotency-replayed": replayed } }) => replayed === undefined).length,
        1,
        "REST-IDEMPOTENCY-1",
        "Not exactly one response lacks the replay header.",
      );
      // A request received while the first one is in progress may fail with a conflict.
      const others = answers.filter(({ status }) => status !== CREATED && status !== CONFLICT);
      verifyEqual(others, [], "REST-IDEMPOTENCY-1", "A request with the same key failed with the wrong status.");
      verifyEqual((await listed(context, "sessions")).length, 1, "REST-IDEMPOTENCY-1", "Several sessions exist.");
    },
  },
  {
    id: "rest/repeats/restart",
    covers: ["REST-IDEMPOTENCY-1"],
    about: "After the server was killed, a repeated request with the same idempotency key is not executed again.",
    needs: { restarts: true },
    async run(context) {
      const headers = { "idempotency-key": "through-a-crash" };
      const first = await create(context, { agentType: "scripted", name: "Once" }, headers);
      await context.servers.control("kill", "gateway");
      await context.servers.control("start", "gateway");
      const second = await create(context, { agentType: "scripted", name: "Once" }, headers);
      verifyEqual([second.status, idOf(second)], [CREATED, idOf(first)], "REST-IDEMPOTENCY-1", "The key was forgotten.");
      verifyEqual((await listed(context, "sessions")).length, 1, "REST-IDEMPOTENCY-1", "The request was executed again.");
    },
  },
  {
    id: "rest/repeats/changes-at-once",
    covers: ["REST-ETAG-1"],
    about: "Of concurrent changes based on the same version, exactly one succeeds, for sessions, projects and settings.",
    needs: {},
    async run(context) {
      const session = await create(context, { agentType: "scripted" }, {});
      const project = await context.request({ method: "POST", path: "/api/v1/projects", body: { name: "One" } });
      const settings = await context.request({ method: "PATCH", path: "/api/v1/settings", body: { settings: { a: 0 } } });
      for (const [path, { headers }, bodyOf] of [
        [`/api/v1/sessions/${idOf(session)}`, session, (count: number) => ({ name: `n${count}` })],
        [`/api/v1/projects/${idOf(project)}`, project, (count: number) => ({ name: `n${count}` })],
        ["/api/v1/settings", settings, (count: number) => ({ settings: { a: count } })],
      ] as const) {
        const condition = { "if-match": headers["etag"] ?? "" };
        const answers = await atOnce((count) => context.request({ method: "PATCH", path, headers: condition, body: bodyOf(count) }));
        const made = answers.filter(({ status }) => status === OK);
        verifyEqual(made.length, 1, "REST-ETAG-1", `Not exactly one of the changes of ${path} succeeded.`);
        const rejected = answers.filter(({ status }) => status === CONFLICT);
        verifyEqual(rejected.length, AT_ONCE - 1, "REST-ETAG-1", `Not all other changes of ${path} failed.`);
        const now = await context.request({ method: "GET", path });
        verifyEqual(now.body, made[0]?.body, "REST-ETAG-1", `${path} does not have the state of the successful change.`);
      }
    },
  },
];

function atOnce(ask: (count: number) => Promise<HttpResponse>): Promise<HttpResponse[]> {
  return Promise.all(Array.from({ length: AT_ONCE }, (_, count) => ask(count)));
}

function create(context: CheckContext, body: JsonObject, headers: Record<string, string>): Promise<HttpResponse> {
  return context.request({ method: "POST", path: "/api/v1/sessions", body, headers });
}

function idOf({ body }: HttpResponse): string {
  return String((body as JsonObject)["id"]);
}

async function listed(context: CheckContext, resource: string): Promise<unknown[]> {
  return ((await context.request({ method: "GET", path: `/api/v1/${resource}` })).body as { items: unknown[] }).items;
}
