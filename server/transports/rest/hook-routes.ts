import type { FastifyInstance } from "fastify";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { Integration } from "../../core/modules/integration.ts";
import type { TenantGate } from "../../core/platform/tenant-gate.ts";
import type { WebhookReceiver } from "../../features/automations/triggers/webhook-receiver.ts";
import type { IntegrationsService } from "../../features/integrations/integrations-service.ts";
import { unknownPathError } from "../http/send-problem.ts";

/** Maximum size of a body in bytes. The signature is checked only once it is complete. */
const BODY_BYTES = 1_048_576;

/** Receivers of the requests that other services send. */
export interface HookReceivers {
  readonly integrations: Pick<IntegrationsService, "find" | "receive">;
  readonly automationWebhooks: Pick<WebhookReceiver, "receive">;
  readonly gate: Pick<TenantGate, "check">;
}

const AUTOMATION_ID = new RegExp(SCALARS.AutomationId.pattern);

/**
 * Serves the requests that other services send to connections (`/hooks/{name}/{tenantId}`) and automations (`/hooks/{automationId}/{secret}`).
 * They have no token, but a signature or a secret, which the receiver checks.
 */
export function addHookRoutes(app: FastifyInstance, { integrations, automationWebhooks, gate }: HookReceivers): void {
  app.removeAllContentTypeParsers();
  app.addContentTypeParser("*", { parseAs: "buffer", bodyLimit: BODY_BYTES }, (_request, body, done) => done(null, body));
  app.post<{ Params: { name: string; target: string } }>("/hooks/:name/:target", async (request, reply) => {
    const { name, target } = request.params;
    const headers = Object.fromEntries(Object.entries(request.headers).map(([field, value]) => [field, value?.toString()]));
    const body = Buffer.isBuffer(request.body) ? request.body : Buffer.alloc(0);
    const receive = AUTOMATION_ID.test(name) ? automationWebhooks.receive.bind(automationWebhooks, name) : receiverOf(integrations, name);
    // The target of a connection is its tenant. Senders repeat requests that fail with 503.
    gate.check(target);
    const { status, body: answer = "" } = await receive(target, { headers, body });
    return reply.code(status).headers({ "content-type": "text/plain; charset=utf-8", "x-content-type-options": "nosniff" }).send(answer);
  });
}

/** @throws GatewayError NOT_FOUND */
function receiverOf(integrations: HookReceivers["integrations"], name: string): NonNullable<Integration["receive"]> {
  if (integrations.find(name).receive === undefined) throw unknownPathError();
  return (tenantId, request) => integrations.receive(name, tenantId, request);
}
