import type { Connection, Integration } from "../../../core/modules/integration.ts";
import { invalidField } from "../../../core/request/gateway-error.ts";
import type { Membership } from "../../../core/request/membership.ts";
import { restrictedFetch } from "../../../core/security/restricted-fetch.ts";
import { restrictedSocket } from "../../../core/security/restricted-socket.ts";
import { checkSignature, type SignedRequest } from "../../../core/security/signature-schemes.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { RejectedError } from "../conversations/channel.ts";
import type { ConversationParts } from "../conversations/open-conversations.ts";
import { unansweredCheck } from "../conversations/service-api.ts";
import type { SettingsCheck } from "../conversations/settings-check.ts";
import { TenantConnections } from "../conversations/tenant-connections.ts";
import { SlackApi, SlackError } from "./slack-api.ts";
import { botOf, SLACK, SLACK_URL, SlackConnection } from "./slack-connection.ts";
import { isPublicThread } from "./slack-privacy.ts";

/** Time limit for the check of a connection, in ms. */
const CHECK_MS = 15_000;

/** Conversations with agents in Slack. */
export class SlackIntegration implements Integration {
  readonly name = SLACK;
  readonly secrets = ["token", "appToken", "signingSecret"] as const;
  readonly settings = ["url", "agentType", "projectId", "strangers", "pullRequests"] as const;
  readonly #parts: ConversationParts;
  readonly #check: SettingsCheck;
  readonly #networks: readonly string[];
  readonly #fetch: typeof fetch;
  readonly #connect: ReturnType<typeof restrictedSocket>;
  readonly #connections = new TenantConnections<SlackConnection>();
  readonly #forget: () => void;

  /** @param networks private networks in which Slack may be */
  constructor(parts: ConversationParts, check: SettingsCheck, networks: readonly string[]) {
    this.#parts = parts;
    this.#check = check;
    this.#networks = networks;
    this.#fetch = restrictedFetch(networks);
    this.#connect = restrictedSocket(networks);
    this.#forget = parts.storage.onEntries((tenantId) => this.#connections.get(tenantId)?.refresh());
  }

  async check({ settings, secrets }: Connection, tenantId: string, caller: Membership): Promise<string> {
    const { token = "", appToken, signingSecret } = secrets;
    if (appToken === undefined && signingSecret === undefined)
      throw invalidField("/appToken", "is required, unless signingSecret is given");
    await this.#check.check(settings, caller);
    const options = { fetch: this.#fetch, signal: AbortSignal.timeout(CHECK_MS) };
    const url = settings.url ?? SLACK_URL;
    const bot = botOf(new SlackApi(url, token, options));
    const { account, teamId } = await accepted("/token", "must be the bot token of a Slack app", bot, settings.url);
    if (appToken !== undefined) {
      const opening = new SlackApi(url, appToken, options).call("apps.connections.open");
      await accepted("/appToken", "must be an app-level token with the scope connections:write", opening, settings.url);
    }
    await this.#check.claim(tenantId, SLACK, url, teamId);
    return account;
  }

  /** See `Channel.isPublic`. */
  isPublic({ settings, secrets }: Connection, thread: string): Promise<boolean> {
    const options = { fetch: this.#fetch, signal: AbortSignal.timeout(CHECK_MS) };
    return isPublicThread(new SlackApi(settings.url ?? SLACK_URL, secrets.token ?? "", options), thread);
  }

  changed(tenantId: string, connection: Connection | null): Promise<void> {
    const shared = { parts: this.#parts, fetch: this.#fetch, connect: this.#connect, networks: this.#networks };
    return this.#connections.replace(tenantId, connection === null ? null : () => new SlackConnection({ ...shared, tenantId, connection }));
  }

  /** Handles a request of Slack's Events API, or a click. */
  async receive(tenantId: string, request: SignedRequest) {
    const connection = this.#connections.get(tenantId);
    if (connection?.signingSecret === undefined) return { status: 401 };
    const signature = checkSignature("slack", [connection.signingSecret], request, this.#parts.now());
    if (!signature.isValid) return { status: 401 };
    if (signature.testAnswer !== null) return { status: 200, body: signature.testAnswer };
    const text = request.body.toString("utf8");
    const isForm = request.headers["content-type"]?.startsWith("application/x-www-form-urlencoded") ?? false;
    const payload = parsedJson(isForm ? (new URLSearchParams(text).get("payload") ?? "") : text);
    await connection.receive(isForm ? "interactive" : "events_api", payload);
    return { status: 200 };
  }

  async close(): Promise<void> {
    this.#forget();
    await this.#connections.closeAll();
  }
}

/** Returns what Slack answers to a call for the check of a field. @throws GatewayError */
async function accepted<T>(field: string, rule: string, call: Promise<T>, ownUrl: string | undefined): Promise<T> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof SlackError || error instanceof RejectedError) throw invalidField(field, rule, error.message);
    throw unansweredCheck("Slack", ownUrl, error);
  }
}
