import { GatewayError, RestClient } from "#sdk";
import { ROOT } from "../page/root.ts";
import { accessText as text } from "../texts/access.ts";

/**
 * Makes the person a member by the invitation in the address of the page.
 *
 * @param accessToken token of the person
 * @throws Error with a message for the person
 */
export async function acceptInvitation(accessToken: string): Promise<void> {
  const invitationId = new URLSearchParams(location.search).get("invitation") ?? "";
  const token = location.hash.slice(1);
  if (invitationId === "" || token === "") throw new Error(text.incompleteLink);
  try {
    await new RestClient({ url: ROOT.href, token: accessToken }).invitations.accept({ invitationId, body: { token } });
  } catch (error) {
    const isDamaged = error instanceof GatewayError && error.details.length > 0;
    throw isDamaged ? new Error(text.incompleteLink, { cause: error }) : error;
  }
}
