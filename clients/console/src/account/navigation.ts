import type { AccountTenant } from "../../../../generated/gateway/types.ts";
import { percentDecoded } from "../../../../packages/strings/percent-decoding.ts";
import { ROOT } from "../page/root.ts";
import { chooseTenant, chosenTenant } from "../page/tenant.ts";
import { auth } from "./auth-client.ts";

/** Part of the address after `#`: a token, or the path to return to. Browsers do not send it to servers. */
export const fragment = percentDecoded(location.hash.slice(1));

/** Opens a page of the gateway. @param path relative to the gateway; other addresses open the first page */
export function openPage(path: string): void {
  const url = URL.canParse(path.replace(/^\/+/, "./"), ROOT) ? new URL(path.replace(/^\/+/, "./"), ROOT) : ROOT;
  const isOwn = url.origin === ROOT.origin && url.pathname.startsWith(ROOT.pathname);
  location.assign(isOwn ? url : ROOT);
}

/** Whether the person has a tenant that only single sign-on opens, and has signed in otherwise. */
export async function needsSso(): Promise<boolean> {
  return (await auth("tenants", {})).needsSso === true;
}

/** Returns the tenants of the person, and makes sure that one of them is chosen. */
export async function tenants(): Promise<readonly AccountTenant[]> {
  const { tenants } = await auth("tenants", {});
  const [first] = tenants;
  if (first !== undefined && !tenants.some(({ tenantId }) => tenantId === chosenTenant())) chooseTenant(first.tenantId);
  return tenants;
}
