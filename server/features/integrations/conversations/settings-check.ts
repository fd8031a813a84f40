import type { Catalogues } from "../../../agents/catalogue.ts";
import type { IntegrationSettings } from "../../../core/modules/integration.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { addFact, replaceFact } from "../../../core/platform/gateway-facts.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import type { Membership } from "../../../core/request/membership.ts";
import { neededToGrant } from "../../../core/request/role-grant.ts";
import type { MemberDirectory } from "../../../identity/people/members/member-directory.ts";

export interface SettingsCheckOptions extends Pick<ModuleContext, "storage" | "platform"> {
  readonly catalogues: Catalogues;
  readonly hasProject: (tenantId: string, projectId: string) => Promise<boolean>;
  readonly members: Pick<MemberDirectory, "read" | "membership">;
}

/** Checks the settings of services in which people talk to agents. */
export class SettingsCheck {
  readonly #options: SettingsCheckOptions;

  constructor(options: SettingsCheckOptions) {
    this.#options = options;
  }

  /**
   * Checks the agent, the project and the member for whom strangers act. Nobody can lend permissions that they lack.
   *
   * @throws GatewayError INVALID_MESSAGE, FORBIDDEN
   */
  async check({ agentType, projectId, strangers }: IntegrationSettings, caller: Membership): Promise<void> {
    const { catalogues, hasProject, members } = this.#options;
    if (projectId !== undefined && !(await hasProject(caller.tenantId, projectId))) throw invalidField("/projectId", "must name a project");
    if (agentType !== undefined) {
      try {
        (await catalogues.of(caller.tenantId, agentType)).check(agentType);
      } catch (error) {
        if (!(error instanceof GatewayError)) throw error;
        throw invalidField("/agentType", "must be an agent of the catalogue", error.message);
      }
    }
    if (strangers === undefined) return;
    const row = await members.read(caller.tenantId, strangers);
    if (row === undefined || row.removed === 1) throw invalidField("/strangers", "must be the user ID of a member");
    const member = await members.membership({ tenantId: caller.tenantId, userId: strangers, email: "", expiresAt: null });
    for (const permission of neededToGrant(member.grant.permissions, caller.member)) requirePermission(caller, permission);
  }

  /**
   * Makes sure that an account of a service, such as a workspace, belongs to one tenant only.
   *
   * @param url URL of the service's API. Other installations have their own accounts, with any ID
   * @param accountId ID with which the name of the account ends that the integration returns from `check`
   * @throws GatewayError CONFLICT if another tenant has connected it
   */
  async claim(tenantId: string, service: string, url: string, accountId: string): Promise<void> {
    const { platform, storage } = this.#options;
    const name = `account of ${service} at ${new URL(url).host}: ${accountId}` as const;
    const owner = await addFact(platform, name, tenantId);
    if (owner === tenantId) return;
    const sql = "SELECT 1 FROM integrations WHERE name = ? AND account LIKE ?";
    const used = await storage.query({ kind: "registry", tenantId: owner }, sql, [service, `%(${accountId})`]);
    if (used.length > 0)
      throw new GatewayError("CONFLICT", "Another tenant of this gateway has connected this workspace. Disconnect it there first.");
    await replaceFact(platform, name, owner, tenantId);
  }
}
