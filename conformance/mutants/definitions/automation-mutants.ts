import type { Mutant } from "../mutant.ts";
import { changed, onBody, onRequest } from "../tamper.ts";

const AUTOMATION = /^\/api\/v1\/automations\/[^/]+$/;
const RUN = / \/api\/v1\/automation-runs\//;

/** Servers that violate the requirements for automations. */
export const AUTOMATION_MUTANTS: readonly Mutant[] = [
  onBody(
    { name: "retention-by-default", rule: "REST-RETENTION-1", about: "Has a retention policy that nobody has saved." },
    / \/api\/v1\/retention\/preview$/,
    (body) => changed(body, { policy: { deleteAfterDays: 3650 } }),
  ),
  onBody(
    { name: "retry-forgets-its-run", rule: "REST-AUTOMATION-RETRY-1", about: "Does not name the run that it repeats." },
    / \/api\/v1\/automation-runs\/[^/]+\/retry$/,
    (body) => changed(body, { retryOf: undefined }),
    202,
  ),
  onBody({ name: "pause-lets-queue-run", rule: "REST-AUTOMATION-PAUSE-1", about: "Starts queued runs during a pause." }, RUN, (body) =>
    body["heldBy"] === "pause" ? changed(body, { status: "running" }) : body,
  ),
  onBody(
    { name: "run-never-ends", rule: "REST-AUTOMATION-1", about: "Reports that runs continue when their turn has ended." },
    RUN,
    (body) => changed(body, { status: "running" }),
  ),
  onBody({ name: "unfinished-run-succeeds", rule: "REST-AUTOMATION-7", about: "Takes every complete turn for a success." }, RUN, (body) =>
    body["status"] === "failed" ? changed(body, { status: "succeeded" }) : body,
  ),
  onBody({ name: "posts-anywhere", rule: "REST-AUTOMATION-8", about: "Posts a result at the issue that the agent names." }, RUN, (body) =>
    "github" in body ? changed(body, { github: { status: "pending" } }) : body,
  ),
  onRequest({ name: "prompt-of-others", rule: "REST-AUTOMATION-2", about: "Lets everybody change what an automation does." }, (request) =>
    AUTOMATION.test(request.path) && request.method === "PATCH" ? { ...request, method: "GET", body: Buffer.alloc(0) } : request,
  ),
  onBody({ name: "schedule-in-utc", rule: "REST-AUTOMATION-3", about: "Ignores the time zones of schedules." }, /\/next/, (body) =>
    changed(body, { items: (body["items"] as string[]).map((time) => time.replace("T04:00", "T09:30")) }),
  ),
  onBody(
    { name: "webhook-url-for-all", rule: "REST-AUTOMATION-4", about: "Shows the URLs of webhooks to everybody." },
    /^GET \/api\/v1\/automations\/[^/]+$/,
    (body) => changed(body, { webhookUrl: `https://gateway.example/hooks/${String(body["id"])}/acme~secret` }),
  ),
  onRequest({ name: "webhooks-may-push", rule: "REST-AUTOMATION-POLICY-1", about: "Lets every automation push." }, (request) =>
    request.path === "/api/v1/automations" && request.body.includes('"name":"Strangers"')
      ? { ...request, body: Buffer.from(`{"policy":{"git":"write"},${request.body.toString().slice(1)}`) }
      : request,
  ),
  onRequest({ name: "ignores-landing", rule: "REST-AUTOMATION-POLICY-2", about: "Accepts a landing that it will not do." }, (request) =>
    AUTOMATION.test(request.path) && request.body.includes('"land"') ? { ...request, body: Buffer.from('{"policy":{}}') } : request,
  ),
  onBody(
    { name: "steps-forget", rule: "REST-AUTOMATION-5", about: "Gives steps nothing of what earlier ones have answered." },
    RUN,
    (body) => ("answer" in body ? changed(body, { answer: ", " }) : body),
  ),
  onBody({ name: "decides-itself", rule: "REST-AUTOMATION-6", about: "Continues without the decision of a person." }, RUN, (body) =>
    body["status"] === "waiting" ? changed(body, { status: "running" }) : body,
  ),
];
