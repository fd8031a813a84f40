import { ROOT } from "../../page/root.ts";
import { open } from "../../page/router.ts";
import { JOIN } from "../../page/routes.ts";
import type { Grant } from "./authorization.ts";
import { signedIn } from "./token.ts";

/** Whether the page was opened by the link of an invitation, which is not accepted yet. */
export function isInvited(): boolean {
  return location.pathname === ROOT.pathname + JOIN;
}

/**
 * Continues with a token that the person has got or entered. Accepts the invitation first if there is one, as only members can connect.
 *
 * @throws Error with a message for the person if the invitation cannot be accepted
 */
export async function enter(grant: Grant): Promise<void> {
  if (isInvited()) {
    const { acceptInvitation } = await import("./accept-invitation.ts");
    await acceptInvitation(grant.token);
    open({ page: "home" }, true);
  }
  signedIn(grant);
}
