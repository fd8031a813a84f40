import type { Holding } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { ChangeNotification } from "../../core/storage/change-notifications.ts";
import type { Actor } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { SessionDirectory } from "../directory/session-directory.ts";
import { deleteServer, type McpOwner, type McpServerStore } from "./mcp-server-store.ts";
import type { TenantMcpServers } from "./tenant-mcp-servers.ts";

declare module "../../core/storage/change-notifications.ts" {
  interface ChangeNotifications {
    /** An MCP server was deleted because the member who added it has left. */
    "mcp_server.withdrawn": { owner: McpOwner; name: string };
  }
}

interface AddedServersOptions extends Pick<ModuleContext, "storage" | "logger"> {
  readonly store: Pick<McpServerStore, "addedBy" | "chosenBy">;
  readonly ofTenant: Pick<TenantMcpServers, "disconnectAll">;
  readonly directory: Pick<SessionDirectory, "ofTenant">;
}

/** Deletes the MCP servers of removed members. These would otherwise still receive what agents send, or run their programs. */
export class AddedServers {
  readonly #options: AddedServersOptions;

  constructor(options: AddedServersOptions) {
    this.#options = options;
    options.storage.onNotification("mcp_server.withdrawn", (server, { tenantId }) => {
      this.#outdateHere(tenantId, server).catch((error: unknown) => options.logger.warn({ tenantId, error }, "restarting agents failed"));
    });
  }

  async holdingsOf(tenantId: string, userId: string): Promise<Holding[]> {
    return (await this.#options.store.addedBy(tenantId, [userId])).map(({ id, name, owner }) => ({
      kind: "mcpServer",
      id,
      name,
      ...("sessionId" in owner && { sessionId: owner.sessionId }),
      outcome: "deleted",
    }));
  }

  /**
   * Returns the statements that delete the servers of users.
   *
   * @param isRemoval false if they were removed earlier. Servers that name no writer then stay, because an upgrade must delete nothing
   */
  async deletionsOf(tenantId: string, userIds: readonly string[], actor: Actor, isRemoval: boolean): Promise<Statement[]> {
    const { store, ofTenant } = this.#options;
    return (await store.addedBy(tenantId, userIds, isRemoval)).flatMap(({ id, name, owner }): Statement[] => {
      // Unlike a request, a removal succeeds if the server is gone already.
      const [{ sql, params }, entry] = deleteServer(actor, owner, name, id);
      const notification = { type: "mcp_server.withdrawn", owner, name } as const;
      return [{ sql, params, notification }, entry, ...("isTenant" in owner ? ofTenant.disconnectAll(name) : [])];
    });
  }

  /** Restarts the agents of this gateway that have a server, once their turns have ended. */
  async #outdateHere(tenantId: string, { owner, name }: ChangeNotification<"mcp_server.withdrawn">): Promise<void> {
    const { directory, store } = this.#options;
    for (const { record, agent } of await directory.ofTenant(tenantId)) {
      const isOwner = "sessionId" in owner ? owner.sessionId === record.id : "agentType" in owner && owner.agentType === record.agentType;
      if (isOwner || ("isTenant" in owner && (await store.chosenBy(tenantId, record.id)).includes(name))) agent.outdate();
    }
  }
}
