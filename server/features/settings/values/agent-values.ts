import { LIMITS } from "../../../../generated/concordance/limits.ts";
import type { ConfigResponse } from "../../../agents/runtime/agent-runtime.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { noEntry } from "../config-errors.ts";
import type { ConfigStore } from "../config-store.ts";
import { sessionNamespace } from "../namespaces.ts";
import { isOwnKey } from "../scopes.ts";

const TOO_LARGE = `The values exceed ${LIMITS.valueBytes} bytes together. Read them by key.`;

/** Implements `ReadConfig`. The agent chooses only the key, so it reaches no other namespace than that of its session. */
export async function readForAgent(store: ConfigStore, tenantId: string, sessionId: string, key: string | null): Promise<ConfigResponse> {
  const namespace = sessionNamespace(tenantId, sessionId);
  try {
    const tenant = await store.existing(tenantId);
    if (key === null) {
      const entries = (await tenant?.contents(namespace, LIMITS.valueBytes))?.entries ?? [];
      const values = entries.filter((entry) => !isOwnKey("session", entry.key)).map((entry) => [entry.key, entry.value]);
      return { json: JSON.stringify(Object.fromEntries(values)) };
    }
    const [entry] = (await tenant?.readNow([{ namespace, key }])) ?? [];
    if (entry == null || isOwnKey("session", key)) throw noEntry();
    return { json: JSON.stringify(entry.value) };
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    return { code: error.code, message: error.code === "MESSAGE_TOO_LARGE" ? TOO_LARGE : error.message };
  }
}
