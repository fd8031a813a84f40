import { createHash } from "node:crypto";
import { v7 as uuidv7 } from "uuid";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { isConditionFailure } from "../../../../packages/event-log/storage-error.ts";
import { parseExact } from "../../../../packages/json/exact-json.ts";
import type { HookResponse } from "../../../core/modules/integration.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { checkSignature, type SignatureScheme, type SignedRequest } from "../../../core/security/signature-schemes.ts";
import { isSameSecret } from "../../../core/security/tokens.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { textAt } from "../../../core/util/objects.ts";
import { parseInSlices, SMALL_JSON } from "../../../core/util/sliced-json.ts";
import { pause } from "../../../core/util/time-slice.ts";
import type { SessionDirectory } from "../../../sessions/directory/session-directory.ts";
import type { StoredAutomation } from "../automation.ts";
import type { AutomationStore } from "../automation-store.ts";
import { causeOfRequest, chainAfter } from "../limits/causing-run.ts";
import { queueIsFull, repeatRun, repetitionOf } from "../repeat-run.ts";
import { addRun, expectRuns, type RunStore } from "../run-store.ts";
import type { SealedWebhooks, WebhookSecrets } from "./webhook-secrets.ts";

export interface WebhookReceiverOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly runs: Pick<RunStore, "ofDelivery">;
  readonly automations: Pick<AutomationStore, "read">;
  readonly webhooks: SealedWebhooks;
  readonly directory: Pick<SessionDirectory, "hasTenant" | "openTenant">;
}

const ACCEPTED: Required<HookResponse> = { status: 202, body: "" };

/** Headers that prompts may use. Others can contain secrets. */
const SHOWN_HEADER = /^(?:x-(?!.*(?:signature|token|secret|forwarded|real-ip))|webhook-(?!signature)|user-agent$)/;

/** Starts the runs of automations for requests that other services send to their URLs. */
export class WebhookReceiver {
  readonly #options: WebhookReceiverOptions;

  constructor(options: WebhookReceiverOptions) {
    this.#options = options;
  }

  /**
   * Handles a request to `/hooks/{automationId}/{secret}`. A delivery starts one run, and another one only if that has failed.
   *
   * @throws GatewayError NOT_FOUND for a wrong URL; AUTH_FAILED for a wrong signature; INVALID_STATE if the automation is paused;
   *   RATE_LIMITED if its queue is full; INVALID_JSON if its JSON exceeds a limit
   */
  async receive(automationId: string, secret: string, request: SignedRequest): Promise<Required<HookResponse>> {
    const { storage, runs, now } = this.#options;
    const { tenantId, automation, secrets } = await this.#find(automationId, secret);
    const trigger = automation.definition.triggers.find(({ type }) => type === "webhook");
    const scheme: SignatureScheme = trigger?.type === "webhook" ? trigger.scheme : "none";
    const check = checkSignature(scheme, secrets.signing === undefined ? [] : [secrets.signing], request, now());
    if (!check.isValid) throw new GatewayError("AUTH_FAILED", check.fault);
    if (check.testAnswer !== null) return { status: 200, body: check.testAnswer };
    const delivery = check.delivery ?? idempotencyKey(request);
    const input = await promptInput(request);
    if (request.body.length > SMALL_JSON) await pause();
    const conditions = (trigger?.type === "webhook" ? trigger.conditions : undefined) ?? [];
    const unmet = conditions.find(({ field, values }) => !values.includes(textAt(input, field)));
    if (unmet !== undefined) return { status: 200, body: `No run was started: ${unmet.field} does not meet the condition.` };
    const earlier = delivery === null ? null : await runs.ofDelivery(tenantId, automation.id, delivery);
    // Also during a pause: a service that missed the first answer would report an error for a request that was accepted.
    if (earlier !== null && earlier.status !== "failed") return ACCEPTED;
    const ancestors = chainAfter(await causeOfRequest(storage, tenantId, input.body, now()), automation.id);
    if (ancestors === null) return { status: 200, body: "No run was started: the request reports the work of an automation." };
    if (automation.state === "paused") throw new GatewayError("INVALID_STATE", "The automation is paused.");
    const id = uuidv7();
    // A full queue records nothing, so that a repetition of the delivery starts its run.
    const isQueued = automation.definition.overlap === "skip" ? [] : [expectRuns(0, id, "skipped")];
    const isAdded = await this.#commit(
      tenantId,
      earlier === null
        ? [...addRun(automation, { id, cause: "webhook", plannedAt: now(), input, delivery, ancestors }, now()), ...isQueued]
        : repeatRun(automation, earlier, repetitionOf({ ...earlier, input }, id, now())),
    );
    if (isAdded) return ACCEPTED;
    const latest = delivery === null ? null : await runs.ofDelivery(tenantId, automation.id, delivery);
    // Another copy of the request may have been faster.
    if (latest?.id === earlier?.id) throw queueIsFull();
    return ACCEPTED;
  }

  /** Returns false if a condition of the statements is not met. */
  async #commit(tenantId: string, statements: readonly Statement[]): Promise<boolean> {
    try {
      await this.#options.storage.transact({ kind: "registry", tenantId }, statements);
      return true;
    } catch (error) {
      if (isConditionFailure(error)) return false;
      throw error;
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
function idempotencyKey({ headers }: SignedRequest): string | null {
  const key = headers["idempotency-key"];
  return key === undefined ? null : createHash("sha256").update(key).digest("base64url");
}

/** Returns the data of a request for the prompt: its body, parsed if it is a form or JSON, and some of its headers. */
async function promptInput({ headers, body }: SignedRequest): Promise<{ body: unknown; headers: Record<string, unknown> }> {
  const text = body.toString("utf8");
  const form = headers["content-type"]?.startsWith("application/x-www-form-urlencoded")
    ? Object.fromEntries(new URLSearchParams(text))
    : null;
  // GitHub and Slack send JSON in a field of a form.
  const json = form?.["payload"] ?? text;
  const result = await parseInSlices(json, { values: LIMITS.bulkJsonValues, depth: LIMITS.jsonDepth, parse: parseExact });
  if (/^\s*[[{]/.test(json) && "problem" in result && result.problem !== "syntax") {
    const maximum = `${LIMITS.bulkJsonValues} values or ${LIMITS.jsonDepth} levels`;
    throw new GatewayError("INVALID_JSON", `The JSON of the request exceeds the maximum of ${maximum}. Send less data.`);
  }
  const parsed = ("value" in result ? result.value : null) ?? form ?? text;
  return { body: parsed, headers: Object.fromEntries(Object.entries(headers).filter(([name]) => SHOWN_HEADER.test(name))) };
}
