import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { Automation, RecordedRunPage } from "../../../../generated/gateway/types.ts";
import { SIGNATURE_SECONDS, type SignedRequest } from "../../../core/security/signature-schemes.ts";
import { received, SIGNERS } from "../../../core/security/testing/signers.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { OPEN_RUNS } from "../run-store.ts";
import { AUTOMATIONS, AutomatedGateway } from "../testing/automated-gateway.ts";

const SECRET = `whsec_${Buffer.from("a secret of thirty-two bytes ...").toString("base64")}`;
const EVENT = JSON.stringify({ id: "evt_1", event_id: "Ev1" });
const WEBHOOK = { type: "webhook", scheme: "none" };

test("each service starts one run for a delivery, however often it sends it", async () => {
  const gateway = await useGateway();
  const create = async (scheme: string) => {
    const body = {
      name: scheme,
      agentType: "echo",
      prompt: "Go",
      triggers: [{ type: "webhook", scheme }],
      ...(scheme === "none" ? {} : { webhookSecret: SECRET }),
    };
    return (await (await gateway.request("POST", "/api/v1/automations", { body })).json()) as Automation;
  };
  const send = ({ webhookUrl = "" }: Automation, { headers, body }: SignedRequest) =>
    fetch(webhookUrl, { method: "POST", headers: headers as Record<string, string>, body: new Uint8Array(body) });
  const runsOf = async ({ id }: Automation) =>
    ((await (await gateway.request("GET", `/api/v1/automations/${id}/runs`)).json()) as RecordedRunPage).items.length;
  const now = Math.floor(Date.now() / 1000);

  for (const [scheme, sign] of Object.entries(SIGNERS)) {
    const automation = await create(scheme);
    const statuses = [
      await send(automation, sign(SECRET, EVENT, now)),
      // Services sign a repeated delivery again.
      await send(automation, sign(SECRET, EVENT, now + 1)),
      await send(automation, sign("whsec_b3RoZXI=", EVENT, now)),
      await send(automation, received({}, EVENT)),
    ].map(({ status }) => status);
    expect([scheme, ...statuses]).toEqual([scheme, 202, 202, 401, 401]);
    if (scheme !== "github") expect((await send(automation, sign(SECRET, EVENT, now - SIGNATURE_SECONDS - 60))).status).toBe(401);
    expect([scheme, await runsOf(automation)]).toEqual([scheme, 1]);
  }

  const slack = await create("slack");
  const challenge = SIGNERS.slack(SECRET, JSON.stringify({ type: "url_verification", challenge: "abc" }), now);
  expect(await (await send(slack, challenge)).text()).toBe("abc");
  expect(await runsOf(slack)).toBe(0);

  const open = await create("none");
  for (const key of ["one", "one", "two"]) expect((await send(open, received({ "idempotency-key": key }, ""))).status).toBe(202);
  expect(await runsOf(open)).toBe(2);
});

test("the URL is returned when the automation is created, and not stored with the answer for a repeated request", async () => {
  const gateway = await useGateway();
  const request = {
    body: { name: "Look", agentType: "echo", prompt: "Go", triggers: [{ type: "webhook", scheme: "none" }] },
    headers: { "idempotency-key": "once" },
  };
  const first = await gateway.request("POST", "/api/v1/automations", request);
  const { webhookUrl = "", ...others } = (await first.json()) as Automation;
  expect((await fetch(webhookUrl, { method: "POST" })).status).toBe(202);
  const repeated = await gateway.request("POST", "/api/v1/automations", request);
  expect(repeated.headers.get("idempotency-replayed")).toBe("true");
  expect(await repeated.json()).toEqual(others);
});

test("only requests that meet the conditions start runs", async () => {
  const gateway = await useGateway();
  const conditions = [
    { field: "body.issue.number", values: ["7", "8"] },
    { field: "headers.x-github-event", values: ["issues"] },
  ];
  const body = { name: "Triage", agentType: "echo", prompt: "Go", triggers: [{ type: "webhook", scheme: "none", conditions }] };
  const { id, webhookUrl = "" } = (await (await gateway.request("POST", "/api/v1/automations", { body })).json()) as Automation;
  const send = async (number: unknown, event = "issues", values = 0) => {
    const headers = { "content-type": "application/json", "x-github-event": event };
    const response = await fetch(webhookUrl, {
      method: "POST",
      headers,
      body: JSON.stringify({ issue: { number }, pad: Array(values).fill(0) }),
    });
    return [response.status, await response.text()];
  };
  expect(await send(7)).toEqual([202, ""]);
  expect(await send("8", "issues", LIMITS.bulkJsonValues - 3)).toEqual([202, ""]);
  expect(await send(7, "issues", LIMITS.bulkJsonValues - 2)).toEqual([400, expect.stringContaining("exceeds the maximum")]);
  expect(await send(9)).toEqual([200, "No run was started: body.issue.number does not meet the condition."]);
  expect(await send(undefined)).toMatchObject([200, expect.stringContaining("body.issue.number")]);
  expect(await send(7, "issue_comment")).toMatchObject([200, expect.stringContaining("headers.x-github-event")]);
  const runs = (await (await gateway.request("GET", `/api/v1/automations/${id}/runs`)).json()) as RecordedRunPage;
  expect(runs.items).toHaveLength(2);
});

test("a paused automation rejects new requests, and accepts those again that it has accepted", async () => {
  const gateway = await useGateway();
  const body = { name: "Look", agentType: "echo", prompt: "Go", triggers: [{ type: "webhook", scheme: "none" }] };
  const { id, webhookUrl = "" } = (await (await gateway.request("POST", "/api/v1/automations", { body })).json()) as Automation;
  const send = async (key: string) => (await fetch(webhookUrl, { method: "POST", headers: { "idempotency-key": key } })).status;
  expect(await send("first")).toBe(202);
  expect((await gateway.request("POST", `/api/v1/automations/${id}/pause`)).status).toBe(200);
  expect([await send("first"), await send("second")]).toEqual([202, 409]);
});

test("an automation that events or webhooks start queues its runs, unless its creator chooses otherwise", async () => {
  const acme = await AutomatedGateway.start();
  const hourly = { type: "interval", seconds: 3600 };
  const overlapOf = async (fields: object) => (await acme.create(fields)).overlap;
  expect(await overlapOf({ triggers: [WEBHOOK] })).toBe("queue");
  expect(await overlapOf({ triggers: [hourly, { type: "event", types: ["turn.failed"] }] })).toBe("queue");
  expect(await overlapOf({ triggers: [hourly] })).toBe("skip");
  expect(await overlapOf({})).toBe("skip");
  const { id } = await acme.create({ triggers: [WEBHOOK], overlap: "skip" });
  const changed = await acme.call<Automation>("PATCH", `${AUTOMATIONS}/${id}`, { triggers: [hourly, WEBHOOK] });
  expect(changed.body.overlap).toBe("skip");
});

test("a full queue rejects a delivery, and accepts its repetition once a run has ended", async () => {
  const acme = await AutomatedGateway.start();
  const { id, webhookUrl = "" } = await acme.create({ triggers: [WEBHOOK] });
  const deliver = (key: number) => fetch(webhookUrl, { method: "POST", headers: { "idempotency-key": String(key) } });
  const newest = async () => (await acme.call<RecordedRunPage>("GET", `${AUTOMATIONS}/${id}/runs?limit=1`)).body.items[0];
  for (let key = 0; key < OPEN_RUNS; key++) expect((await deliver(key)).status).toBe(202);
  const last = await newest();

  const rejected = await deliver(OPEN_RUNS);
  expect([rejected.status, rejected.headers.get("retry-after")]).toEqual([429, "60"]);
  expect((await deliver(0)).status).toBe(202);
  expect(await newest()).toEqual(last);

  (await acme.agents.next()).succeed();
  await acme.until("succeeded");
  expect((await deliver(OPEN_RUNS)).status).toBe(202);
  expect(await newest()).toMatchObject({ status: "queued", id: expect.not.stringMatching(last?.id ?? "") });
});
