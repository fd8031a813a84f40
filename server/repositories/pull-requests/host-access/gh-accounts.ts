import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import type { Folder, OwnLogin } from "../../folders/consent.ts";
import { askProgram, readToken } from "./own-login.ts";

const FIELD = "/ownLoginAccount";
/** An account with a valid token in the output of `gh auth status`. Only recent versions offer JSON. */
const ACCOUNT = /Logged in to \S+ account (\w[\w.-]*) .*\n.*Active account: (true|false)/g;

/** Whether a host has denied a request or a push to the login. Pure. */
export function isDenial(error: unknown): error is GatewayError {
  if (!(error instanceof GatewayError)) return false;
  return error.code === "INTEGRATION_REFUSED" || (error.data.details ?? []).some(({ path }) => path === "/login");
}

/** Adds a detail to a denial for each other account that `gh` has at the host of a folder's agreement. */
export async function offeringAccounts(denial: GatewayError, { ownLogin }: Folder): Promise<GatewayError> {
  if (!ownLogin) return denial;
  // It fails if any account has an invalid token.
  const status = await askProgram('gh auth status --hostname "$1" 2>&1 || true', new URL(ownLogin.location).host);
  const offers = [...status.matchAll(ACCOUNT)]
    .filter(([, name, isActive]) => (ownLogin.account === undefined ? isActive === "false" : name !== ownLogin.account))
    .map(([, name]) => ({ path: FIELD, message: `may be ${name}` }));
  const { code, message, data } = denial;
  return offers.length === 0 ? denial : new GatewayError(code, message, { ...data, details: [...(data.details ?? []), ...offers] });
}

/** Returns a folder's agreement with another account. @param account null for the active one @throws GatewayError INVALID_MESSAGE */
export async function withAccount(folder: Folder, account: string | null): Promise<OwnLogin> {
  if (!folder.ownLogin) throw invalidField(FIELD, "requires ownLogin", "Agree to the use of your own login before you choose an account.");
  const { remote, location } = folder.ownLogin;
  if (account === null) return { remote, location };
  const ownLogin = { remote, location, account };
  if ((await readToken("gh", { ...folder, ownLogin }, location, location)) !== null) return ownLogin;
  throw invalidField(FIELD, "must be an account of gh", `gh has no account ${account} at that host. Add it with gh auth login.`);
}
