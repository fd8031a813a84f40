import { GatewayError, RestClient } from "#sdk";
import { showProblem } from "../../page/problems.ts";
import { keptRoleText } from "../../page/role-name.ts";
import { ROOT } from "../../page/root.ts";

const INCOMPLETE_LINK = "The link is not complete. Open it exactly as you received it.";

/**
 * Makes the person a member by the invitation in the address of the page.
 *
 * @param accessToken token of the person
 * @throws Error with a message for the person
 */
export async function acceptInvitation(accessToken: string): Promise<void> {
  const invitationId = new URLSearchParams(location.search).get("invitation") ?? "";
  const token = location.hash.slice(1);
  if (invitationId === "" || token === "") throw new Error(INCOMPLETE_LINK);
  try {
    const { body } = await new RestClient({ url: ROOT.href, token: accessToken }).invitations.accept({ invitationId, body: { token } });
    if (body.invitedRole !== undefined) showProblem(keptRoleText(body));
  } catch (error) {
    const isDamaged = error instanceof GatewayError && error.details.length > 0;
    throw isDamaged ? new Error(INCOMPLETE_LINK, { cause: error }) : error;
  }
}
