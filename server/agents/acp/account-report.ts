import type { AgentAccount } from "../../../generated/gateway/types.ts";
import { truncate } from "../../core/security/error-message.ts";
import { isRecord } from "../../core/util/is-record.ts";
import { type Fields, objectsIn, textField } from "./json-fields.ts";

/** Maximum length of each text, in code points. */
const MAX_ACCOUNT_TEXT_LENGTH = 200;

/** An agent's report of its sign-in state. */
export interface AccountReport {
  /** Undefined if the agent needs no sign-in, or does not know its state. */
  readonly account: AgentAccount | undefined;
  /** Whether the agent uses a provider of its own configuration, which `authenticate` does not affect. Absent if the report does not say. */
  readonly isExternal?: boolean;
}

/** Reads the protocol's notification of the sign-in state, or the extension that preceded it. Returns null for others. Pure. */
export function readAccountReport({ method, params }: { method: string; params: unknown }): AccountReport | null {
  if (!isRecord(params)) return null;
  if (method === "auth/status_update") {
    if (params["state"] !== "authenticated") return { account: params["state"] === "unauthenticated" ? { signedIn: false } : undefined };
    const accounts = objectsIn(params["accounts"]);
    const active = accounts.find((account) => account["active"] === true) ?? accounts[0] ?? {};
    return { account: signedInAccount(active, active) };
  }
  const status = params["authStatus"];
  if (method !== "_auth/status_update" || !isRecord(status)) return null;
  const { kind, account } = status;
  return {
    account: kind === "none" ? { signedIn: false } : signedInAccount(status, isRecord(account) ? account : {}),
    isExternal: kind === "gateway" || kind === "external",
  };
}

function signedInAccount(status: Fields, owner: Fields): AgentAccount {
  const texts = { method: textField(status, "label"), email: textField(owner, "email"), organization: textField(owner, "organization") };
  const given = Object.entries(texts).flatMap(([name, text]) =>
    text === undefined ? [] : [[name, truncate(text, MAX_ACCOUNT_TEXT_LENGTH)]],
  );
  return { signedIn: true, ...Object.fromEntries(given) };
}
