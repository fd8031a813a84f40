import { z } from "zod";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { orElse } from "../../failures.ts";
import type { HostApi } from "../host-api.ts";

const USER = z.object({ login: z.string() });
const PERMISSION = z.object({ permission: z.string() });
const TEAMS = z.array(PERMISSION.extend({ id: z.int(), units_map: z.record(z.string(), z.string()).nullish() }));
const WRITE_LEVELS: readonly string[] = ["write", "admin", "owner"];

/** Implements `CodeHost.canWrite`. @param root URL of the installation @param url of the repository in the API */
export async function hasWriteAccess(api: HostApi, root: string, url: string, account: string): Promise<boolean> {
  const assignees = (await api.request(z.array(USER), "GET", `${url}/assignees`)).map(({ login }) => login);
  if (!assignees.includes(account)) return false;
  // The assignees of a personal repository are its owner and its writers. Those of an organization include teams that can only read.
  if (assignees.includes((await api.request(z.object({ owner: USER }), "GET", url)).owner.login)) return true;
  const nullIfHidden = orElse(null, "INTEGRATION_REFUSED", "NOT_FOUND");
  // Only administrators can read this level, and it may not include a team's separate permission for code.
  const level = await api.request(PERMISSION, "GET", `${url}/collaborators/${encodeURIComponent(account)}/permission`).catch(nullIfHidden);
  if (level !== null && WRITE_LEVELS.includes(level.permission)) return true;
  const teams = await api.request(TEAMS, "GET", `${url}/teams`);
  const writing = teams.filter(({ units_map: units }) => WRITE_LEVELS.includes(units?.["repo.code"] ?? ""));
  let isKnown = level !== null;
  for (const { id, permission } of writing) {
    const members = await api.list(z.array(USER), `${root}/api/v1/teams/${id}/members?limit=50`).catch(nullIfHidden);
    if (members?.some(({ login }) => login === account)) return true;
    if (members === null && !WRITE_LEVELS.includes(permission)) isKnown = false;
  }
  if (isKnown) return false;
  const advice = "Make the token's account an administrator of the repository and a member of the teams that write to it.";
  throw new GatewayError("INTEGRATION_REFUSED", `Gitea does not show this token whether ${account} has write access. ${advice}`);
}
