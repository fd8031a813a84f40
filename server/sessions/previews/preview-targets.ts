import type { Duplex } from "node:stream";
import { LRUCache } from "lru-cache";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Permission } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { type Download, openDownload } from "../../files/workspace/download.ts";
import { normalizePath } from "../../files/workspace/workspace-path.ts";
import { sessionArchived } from "../errors.ts";
import type { SessionParts } from "../session-parts.ts";
import { workspaceOf } from "../session-record.ts";
import type { PreviewGrant } from "./preview-grants.ts";

/** Number of sessions whose last request is remembered. */
const MAX_USED = 10_000;

export interface PreviewTargetsOptions extends Pick<ModuleContext, "now">, Pick<SessionParts, "hosts" | "directory"> {
  readonly layout: Layout;
  readonly apiKeys: { permissionsOf(caller: { tenantId: string; userId: string; keyId: string | null }): Promise<readonly Permission[]> };
}

/** The ports and files of a session, for one request. */
export interface PreviewTarget {
  /** Returns the ports on which programs of the session listen. */
  ports(): Promise<number[]>;
  /** Returns null if no program of the session listens on the port. */
  connect(port: number): Promise<Duplex | null>;
  /** @throws GatewayError see `openPreviewFile` */
  openFile(path: string): Promise<Download>;
}

/** Admits the requests of previews to their sessions. */
export class PreviewTargets {
  readonly #options: PreviewTargetsOptions;
  /** Number of open requests, by session. */
  readonly #open = new Map<string, number>();
  /** By session, in Unix milliseconds. */
  readonly #usedAt = new LRUCache<string, number>({ max: MAX_USED });

  constructor(options: PreviewTargetsOptions) {
    this.#options = options;
  }

  /** Whether a preview of a session has an open connection, or has had a request after a time. */
  isInUse(sessionId: string, since: number): boolean {
    return this.#open.has(sessionId) || (this.#usedAt.get(sessionId) ?? 0) > since;
  }

  /**
   * Checks the user and the session of a grant.
   *
   * @param closed aborted at the end of the request
   * @throws GatewayError FORBIDDEN, SESSION_NOT_FOUND, SESSION_ARCHIVED, AGENT_UNAVAILABLE, TENANT_SUSPENDED, TENANT_ARCHIVED
   */
  async admit({ membership: { tenantId, userId, key }, sessionId }: PreviewGrant, closed: AbortSignal): Promise<PreviewTarget> {
    const { hosts, directory, layout, apiKeys, now } = this.#options;
    const permissions = await apiKeys.permissionsOf({ tenantId, userId, keyId: key?.id ?? null });
    if (!permissions.includes("session:write")) throw new GatewayError("FORBIDDEN", "You no longer have access to this preview.");
    const session = await directory.findFor({ tenantId, userId }, sessionId);
    const { record } = session;
    if (record.archived) throw sessionArchived();
    if ((this.#open.get(sessionId) ?? 0) >= LIMITS.previewConnections) {
      throw new GatewayError("AGENT_UNAVAILABLE", `The session's previews have the maximum of ${LIMITS.previewConnections} connections.`);
    }
    this.#usedAt.set(sessionId, now());
    if (!closed.aborted) {
      this.#count(sessionId, 1);
      closed.addEventListener("abort", () => this.#count(sessionId, -1), { once: true });
    }
    return {
      ports: () => hosts.portsOf(sessionId),
      connect: (port) => hosts.connect(sessionId, port),
      openFile: (path) => session.workspace.restore().then(() => openPreviewFile(workspaceOf(layout, record), path, closed)),
    };
  }

  #count(sessionId: string, change: number): void {
    const count = (this.#open.get(sessionId) ?? 0) + change;
    if (count === 0) this.#open.delete(sessionId);
    else this.#open.set(sessionId, count);
  }
}

/**
 * Opens a file for a preview. Hidden files such as `.env` and `.git` are left out, because a page can send elsewhere what it has read.
 *
 * @throws GatewayError FORBIDDEN, and those of `openDownload`
 */
export async function openPreviewFile(workspace: string, path: string, closed: AbortSignal): Promise<Download> {
  if (/(?:^|\/)\./.test(normalizePath(path))) throw new GatewayError("FORBIDDEN", "Previews do not show hidden files and folders.");
  return openDownload(workspace, path, closed);
}
