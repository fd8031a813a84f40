import { computed, signal } from "@preact/signals";
import { CLOSE_CODES, DiminuendoClient, type Identity, type Permission, type StateChange } from "#sdk";
import { parseExact } from "../../../../packages/json/exact-json.ts";
import { recoveries } from "../page/reloading.ts";
import { ROOT, SIGN_IN } from "../page/root.ts";
import { signInAgain, token } from "./sign-in/token.ts";

const OPTIONS = { url: ROOT.href, parseJson: parseExact, ...(SIGN_IN === null ? {} : { token }) };
/** Time after which a lost connection is shown, in ms. Most are replaced sooner. */
const TIMEOUT_MS = 1000;

export const client = new DiminuendoClient(OPTIONS);
export { OPTIONS as connectionOptions };

/** State of the connection as people see it. */
export const connection = signal<"connecting" | "open" | "lost" | "closed">("connecting");
/** The error that closed the connection permanently, such as another version of the protocol. */
export const closedBy = signal<Error | null>(null);
/** Whether the person's access has ended while the page was open. The page then shows nothing of the tenant. */
export const hasLostAccess = signal(false);
/** Message of the gateway while the tenant is suspended; otherwise null. */
export const suspension = signal<string | null>(null);
/** The signed-in person. Null until the first connection. */
export const identity = signal<Identity | null>(null);

const permissions = computed(() => new Set(identity.value?.permissions));

/** Whether the person has a permission. */
export function may(permission: Permission): boolean {
  return permissions.value.has(permission);
}

let patience: ReturnType<typeof setTimeout> | undefined;

client.on("authenticated", (event) => {
  identity.value = event.identity;
});

client.on("state", (change) => {
  // Devices are paired only over HTTPS.
  if (change.state === "waiting" && identity.value !== null && ROOT.protocol === "https:") void reloadIfRevoked();
  if (change.state === "open") {
    clearTimeout(patience);
    patience = undefined;
    if (connection.value !== "connecting") recoveries.value++;
    connection.value = "open";
    suspension.value = null;
  } else if (change.state === "closed") {
    closed(change);
  } else if (change.error !== null && "code" in change.error && change.error.code === "TENANT_SUSPENDED") {
    suspension.value = change.error.message;
    connection.value = "lost";
  } else if (connection.value === "open") {
    patience ??= setTimeout(() => {
      connection.value = "lost";
    }, TIMEOUT_MS);
  }
});

/** Replaces the page of a revoked device by the gateway's explanation. Browsers hide the status of a rejected WebSocket. */
async function reloadIfRevoked(): Promise<void> {
  const response = await fetch(ROOT, { cache: "no-store" }).catch(() => null);
  if (response?.status === 403) location.reload();
}

function closed({ error }: StateChange): void {
  clearTimeout(patience);
  patience = undefined;
  const code = error !== null && "code" in error ? error.code : null;
  if (SIGN_IN !== null && (code === "AUTH_FAILED" || code === "UNAUTHENTICATED")) {
    signInAgain(error?.message ?? null);
    connection.value = "lost";
    void client.connect();
  } else {
    // The message of a closed socket also has its close code, which means nothing to people.
    closedBy.value = error !== null && "reason" in error && error.reason ? new Error(String(error.reason), { cause: error }) : error;
    hasLostAccess.value = Object(error).closeCode === CLOSE_CODES.FORBIDDEN;
    connection.value = "closed";
  }
}
