import type { Connection, Integration } from "../../../core/modules/integration.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import type { Membership } from "../../../core/request/membership.ts";
import { restrictedFetch } from "../../../core/security/restricted-fetch.ts";
import { isHmacOf, type SignedRequest } from "../../../core/security/signature-schemes.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { fieldsOf, isRecord } from "../../../core/util/objects.ts";
import { RejectedError } from "../conversations/channel.ts";
import type { ConversationParts } from "../conversations/open-conversations.ts";
import { fileFetch, unansweredCheck } from "../conversations/service-api.ts";
import type { SettingsCheck } from "../conversations/settings-check.ts";
import { TenantConnections } from "../conversations/tenant-connections.ts";
import { LinearApi, LinearError } from "./linear-api.ts";
import { LINEAR, LINEAR_URL, LinearConnection } from "./linear-connection.ts";
import { isPublicIssue } from "./linear-privacy.ts";

/** Time limit for the check of a connection, in ms. */
const CHECK_MS = 15_000;
/** Maximum age of a webhook in ms. An older one may be a copy that somebody else has kept. */
const MAX_AGE_MS = 5 * 60_000;

/** Issues of Linear that agents work on. */
export class LinearIntegration implements Integration {
  readonly name = LINEAR;
  readonly secrets = ["token", "signingSecret"] as const;
  readonly settings = ["url", "agentType", "projectId", "strangers", "pullRequests", "label", "workingState", "doneState"] as const;
  readonly #parts: ConversationParts;
  readonly #check: SettingsCheck;
  readonly #fetch: typeof fetch;
  readonly #download: typeof fetch;
  readonly #connections = new TenantConnections<LinearConnection>();
  readonly #forget: () => void;

  /** @param networks private networks in which Linear may be */
  constructor(parts: ConversationParts, check: SettingsCheck, networks: readonly string[]) {
    this.#parts = parts;
    this.#check = check;
    this.#fetch = restrictedFetch(networks);
    this.#download = fileFetch(networks);
    this.#forget = parts.storage.onEntries((tenantId) => this.#connections.get(tenantId)?.refresh());
  }

  async check({ settings, secrets }: Connection, tenantId: string, caller: Membership): Promise<string> {
    await this.#check.check(settings, caller);
    const options = { fetch: this.#fetch, signal: AbortSignal.timeout(CHECK_MS) };
    const url = settings.url ?? LINEAR_URL;
    const api = new LinearApi(url, secrets.token ?? "", options, this.#parts.now);
    try {
      const { viewer } = await api.ask("{ viewer { name organization { id name } } }");
      const { id, name } = viewer.organization;
      await this.#check.claim(tenantId, LINEAR, url, id);
      return `${viewer.name} in ${name} (${id})`;
    } catch (error) {
      if (error instanceof GatewayError) throw error;
      if (error instanceof LinearError || error instanceof RejectedError)
        throw invalidField("/token", "must be an API key of Linear", error.message);
      throw unansweredCheck("Linear", settings.url, error);
    }
  }

  /** See `Channel.isPublic`. */
  isPublic({ settings, secrets }: Connection, issueId: string): Promise<boolean> {
    const options = { fetch: this.#fetch, signal: AbortSignal.timeout(CHECK_MS) };
    return isPublicIssue(new LinearApi(settings.url ?? LINEAR_URL, secrets.token ?? "", options, this.#parts.now), issueId);
  }

  changed(tenantId: string, connection: Connection | null): Promise<void> {
    const shared = { parts: this.#parts, tenantId, fetch: this.#fetch, download: this.#download };
    return this.#connections.replace(tenantId, connection === null ? null : () => new LinearConnection({ ...shared, connection }));
  }

  /** Handles a webhook. It only shows which issue has changed, so a repeated or late one does no harm. */
  async receive(tenantId: string, { headers, body }: SignedRequest) {
    const connection = this.#connections.get(tenantId);
    const secret = connection?.signingSecret;
    const payload = parsedJson(body.toString("utf8"));
    if (connection === null || secret === undefined || !isHmacOf(headers["linear-signature"] ?? "", secret, body)) return { status: 401 };
    const age = isRecord(payload) ? Math.abs(this.#parts.now() - Number(payload["webhookTimestamp"])) : Number.NaN;
    if (!isRecord(payload) || !(age <= MAX_AGE_MS)) return { status: 401 };
    const data = fieldsOf(payload["data"]);
    const issueId = payload["type"] === "Comment" ? data["issueId"] : payload["type"] === "Issue" ? data["id"] : undefined;
    if (typeof issueId === "string") {
      // Linear expects a response within 5 s. If this fails, the next poll finds the change.
      connection.look(issueId).catch((error: unknown) => this.#parts.logger.warn({ tenantId, error }, "reading an issue of Linear failed"));
    }
    return { status: 200 };
  }

  async close(): Promise<void> {
    this.#forget();
    await this.#connections.closeAll();
  }
}
