import { createHash } from "node:crypto";
import { v7 as uuidv7 } from "uuid";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { isSameSecret } from "../../core/security/is-same-secret.ts";
import { checkSignature, type SignatureScheme, type SignedRequest } from "../../core/security/signature-schemes.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { parsedJson } from "../../core/util/parsed-json.ts";
import type { SessionDirectory } from "../../sessions/session-directory.ts";
import type { StoredAutomation } from "./automation.ts";
import type { AutomationStore } from "./automation-store.ts";
import { addRun, expectRuns, type NewRun, OPEN_RUNS, type RunStore } from "./run-store.ts";
import { textOfField } from "./template.ts";
import type { SealedWebhooks, WebhookSecrets } from "./webhook-secrets.ts";

export interface WebhookReceiverOptions {
  readonly storage: Pick<Storage, "transact">;
  readonly runs: Pick<RunStore, "isDelivered">;
  readonly automations: Pick<AutomationStore, "read">;
  readonly webhooks: SealedWebhooks;
  readonly directory: Pick<SessionDirectory, "hasTenant" | "openTenant">;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
}

/** Answer to the request of another service. */
export interface WebhookAnswer {
  readonly status: number;
  readonly body: string;
}

/** Time after which a sender should repeat a request that met a full queue. */
const RETRY_AFTER_MS = 60_000;

/** Headers that prompts may use. Others can contain secrets. */
const SHOWN_HEADER = /^(?:x-(?!.*(?:signature|token|secret|forwarded|real-ip))|webhook-(?!signature)|user-agent$)/;

/** Starts the runs of automations for requests that other services send to their URLs. */
export class WebhookReceiver {
  readonly #options: WebhookReceiverOptions;

  constructor(options: WebhookReceiverOptions) {
    this.#options = options;
  }

  /**
   * Handles a request to `/hooks/{automationId}/{secret}`.
   *
   * @throws GatewayError NOT_FOUND for a wrong URL; AUTH_FAILED for a wrong signature; INVALID_STATE if the automation is paused;
   *   RATE_LIMITED if its queue is full
   */
  async receive(automationId: string, secret: string, request: SignedRequest): Promise<WebhookAnswer> {
    const { runs, now } = this.#options;
    const { tenantId, automation, secrets } = await this.#find(automationId, secret);
    const trigger = automation.definition.triggers.find(({ type }) => type === "webhook");
    const scheme: SignatureScheme = trigger?.type === "webhook" ? trigger.scheme : "none";
    const check = checkSignature(scheme, secrets.signing === undefined ? [] : [secrets.signing], request, now());
    if (!check.isValid) throw new GatewayError("AUTH_FAILED", check.fault);
    if (check.testAnswer !== null) return { status: 200, body: check.testAnswer };
    const delivery = check.delivery ?? keyOf(request);
    const input = inputOf(request);
    const conditions = (trigger?.type === "webhook" ? trigger.conditions : undefined) ?? [];
    const unmet = conditions.find(({ field, values }) => !values.includes(textOfField(field, input)));
    if (unmet !== undefined) return { status: 200, body: `No run was started: ${unmet.field} does not meet the condition.` };
    if (automation.state === "paused") {
      // A service that missed the first answer would report an error for a request that was accepted.
      if (delivery !== null && (await runs.isDelivered(tenantId, automation.id, delivery))) return { status: 202, body: "" };
      throw new GatewayError("INVALID_STATE", "The automation is paused.");
    }
    await this.#addRun(tenantId, automation, { id: uuidv7(), cause: "webhook", plannedAt: now(), input, delivery });
    return { status: 202, body: "" };
  }

  /** Adds a run. A full queue records nothing, so that a repetition of the delivery starts its run. */
  async #addRun(tenantId: string, automation: StoredAutomation, run: NewRun & { id: string }): Promise<void> {
    const isAccepted = automation.definition.overlap === "skip" ? [] : [expectRuns(0, run.id, "skipped")];
    try {
      await this.#options.storage.transact({ kind: "registry", tenantId }, [...addRun(automation, run, run.plannedAt), ...isAccepted]);
    } catch (error) {
      if (!isConditionFailure(error)) throw error;
      const message = `The automation has ${OPEN_RUNS} runs that have not ended. Deliver the request again later.`;
      throw new GatewayError("RATE_LIMITED", message, { retryAfterMs: RETRY_AFTER_MS });
    }
  }

  async #find(automationId: string, secret: string): Promise<{ tenantId: string; automation: StoredAutomation; secrets: WebhookSecrets }> {
    const { automations, webhooks, directory } = this.#options;
    const [tenantId = "", path = ""] = secret.split("~");
    if (await directory.hasTenant(tenantId)) {
      await directory.openTenant(tenantId);
      const automation = await automations.read(tenantId, automationId.toLowerCase());
      const secrets = automation === null ? null : await webhooks.open(tenantId, automation);
      if (automation !== null && secrets !== null && isSameSecret(path, secrets.path)) return { tenantId, automation, secrets };
    }
    throw new GatewayError("NOT_FOUND", "No automation has this URL.");
  }
}

/** Returns the key by which a sender without signatures marks repeated requests; null if there is none. */
function keyOf({ headers }: SignedRequest): string | null {
  const key = headers["idempotency-key"];
  return key === undefined ? null : createHash("sha256").update(key).digest("base64url");
}

/** Returns the data of a request for the prompt: its body, parsed if it is JSON or a form, and some of its headers. */
function inputOf({ headers, body }: SignedRequest): { body: unknown; headers: Record<string, unknown> } {
  const text = body.toString("utf8");
  const form = headers["content-type"]?.startsWith("application/x-www-form-urlencoded")
    ? Object.fromEntries(new URLSearchParams(text))
    : null;
  // GitHub and Slack send JSON in a field of a form.
  const parsed = parsedJson(form?.["payload"] ?? text) ?? form ?? text;
  return { body: parsed, headers: Object.fromEntries(Object.entries(headers).filter(([name]) => SHOWN_HEADER.test(name))) };
}
