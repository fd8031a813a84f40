import { fieldsOf, isRecord, objectsIn } from "../../../core/util/objects.ts";
import type { Person } from "../conversations/channel.ts";

/** The bot, and the workspace that it belongs to. */
export interface SlackBot {
  readonly userId: string;
  readonly teamId: string;
  /** Organization of the workspace in Enterprise Grid; null if it has none. */
  readonly enterpriseId: string | null;
}

/**
 * Whether an event is for this installation of the app. In a shared channel, `team_id` may name any workspace that takes part, and
 * `authorizations` names one installation that sees the event. Pure.
 */
export function isForBot(payload: Readonly<Record<string, unknown>>, { userId, teamId, enterpriseId }: SlackBot): boolean {
  const { team_id: team, context_team_id: contextTeam, authorizations } = payload;
  if (team === teamId || contextTeam === teamId) return true;
  return objectsIn(authorizations).some((installation) => {
    if (installation["team_id"] === teamId) return true;
    const isOfOrganization = enterpriseId !== null && installation["enterprise_id"] === enterpriseId;
    return isOfOrganization && (installation["is_enterprise_install"] === true || installation["user_id"] === userId);
  });
}

/**
 * Reads a user as `users.info` returns it. The address counts only if Slack has confirmed it, and if the person belongs to the workspace or its
 * organization: another company can give its people any address. Pure.
 *
 * @param user undefined if Slack does not show the user to the bot
 */
export function personOf(id: string, user: unknown, { teamId, enterpriseId }: SlackBot): Person {
  if (!isRecord(user)) return { name: id, email: null, isExternal: true };
  const { email, display_name: displayName, real_name: realName } = fieldsOf(user["profile"]);
  const name = String(displayName || realName || user["name"] || id);
  const { enterprise_id: organization } = isRecord(user["enterprise_user"]) ? user["enterprise_user"] : user;
  const isOfCompany = user["team_id"] === teamId || (enterpriseId !== null && organization === enterpriseId);
  if (!isOfCompany || user["is_stranger"] === true) return { name, email: null, isExternal: true };
  const isProven = user["is_email_confirmed"] === true && user["is_bot"] !== true && user["deleted"] !== true;
  return { name, email: isProven && typeof email === "string" ? email : null };
}
