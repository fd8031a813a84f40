import type { JsonObject } from "../../trace/format.ts";
import type { Mutant } from "../mutant.ts";
import { changed, changedBodies, onHttp } from "../tamper.ts";

const AUTOMATION = /^\/api\/v1\/automations\/[^/]+$/;

/** Servers that violate the requirements for automations. */
export const AUTOMATION_MUTANTS: readonly Mutant[] = [
  onHttp(
    { name: "retention-by-default", rule: "REST-RETENTION-1", about: "Has a retention policy that nobody has saved." },
    changedBodies(
      ({ path }) => path === "/api/v1/retention/preview",
      (body) => changed(body, { policy: { deleteAfterDays: 3650 } }),
    ),
  ),
  onHttp({ name: "retry-forgets-its-run", rule: "REST-AUTOMATION-RETRY-1", about: "Does not name the run that it repeats." }, () => ({
    answer(request, answer) {
      if (!/^\/api\/v1\/automation-runs\/[^/]+\/retry$/.test(request.path) || answer.status !== 202) return answer;
      const { retryOf: _retryOf, ...body } = answer.body as JsonObject;
      return { ...answer, body };
    },
  })),
  onHttp(
    { name: "pause-lets-queue-run", rule: "REST-AUTOMATION-PAUSE-1", about: "Starts queued runs during a pause." },
    changedBodies(
      ({ path }) => path.startsWith("/api/v1/automation-runs/"),
      (body) => (body["heldBy"] === "pause" ? changed(body, { status: "running" }) : body),
    ),
  ),
  onHttp(
    { name: "run-never-ends", rule: "REST-AUTOMATION-1", about: "Reports that runs continue when their turn has ended." },
    changedBodies(
      ({ path }) => path.startsWith("/api/v1/automation-runs/"),
      (body) => changed(body, { status: "running" }),
    ),
  ),
  onHttp(
    { name: "unfinished-run-succeeds", rule: "REST-AUTOMATION-7", about: "Takes every complete turn for a success." },
    changedBodies(
      ({ path }) => path.startsWith("/api/v1/automation-runs/"),
      (body) => (body["status"] === "failed" ? changed(body, { status: "succeeded" }) : body),
    ),
  ),
  onHttp(
    { name: "posts-anywhere", rule: "REST-AUTOMATION-8", about: "Posts a result at the issue that the agent names." },
    changedBodies(
      ({ path }) => path.startsWith("/api/v1/automation-runs/"),
      (body) => ("github" in body ? changed(body, { github: { status: "pending" } }) : body),
    ),
  ),
  onHttp({ name: "prompt-of-others", rule: "REST-AUTOMATION-2", about: "Lets everybody change what an automation does." }, () => ({
    request: (request) =>
      AUTOMATION.test(request.path) && request.method === "PATCH" ? { ...request, method: "GET", body: Buffer.alloc(0) } : request,
  })),
  onHttp(
    { name: "schedule-in-utc", rule: "REST-AUTOMATION-3", about: "Ignores the time zones of schedules." },
    changedBodies(
      ({ path }) => path.includes("/next"),
      (body) => changed(body, { items: (body["items"] as string[]).map((time) => time.replace("T04:00", "T09:30")) }),
    ),
  ),
  onHttp(
    { name: "webhook-url-for-all", rule: "REST-AUTOMATION-4", about: "Shows the URLs of webhooks to everybody." },
    changedBodies(
      ({ path, method }) => AUTOMATION.test(path) && method === "GET",
      (body) => changed(body, { webhookUrl: `https://gateway.example/hooks/${String(body["id"])}/acme~secret` }),
    ),
  ),
  onHttp({ name: "webhooks-may-push", rule: "REST-AUTOMATION-POLICY-1", about: "Lets every automation push." }, () => ({
    request: (request) =>
      request.path === "/api/v1/automations" && request.body.includes('"name":"Strangers"')
        ? { ...request, body: Buffer.from(`{"policy":{"git":"write"},${request.body.toString().slice(1)}`) }
        : request,
  })),
  onHttp(
    { name: "steps-forget", rule: "REST-AUTOMATION-5", about: "Gives steps nothing of what earlier ones have answered." },
    changedBodies(
      ({ path }) => path.startsWith("/api/v1/automation-runs/"),
      (body) => ("answer" in body ? changed(body, { answer: ", " }) : body),
    ),
  ),
  onHttp(
    { name: "decides-itself", rule: "REST-AUTOMATION-6", about: "Continues without the decision of a person." },
    changedBodies(
      ({ path }) => path.startsWith("/api/v1/automation-runs/"),
      (body) => (body["status"] === "waiting" ? changed(body, { status: "running" }) : body),
    ),
  ),
];
