import type * as rest from "../../../generated/gateway/operations.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { normalizePath } from "../../files/workspace/workspace-path.ts";
import { sessionArchived } from "../errors.ts";
import type { SessionCall } from "../session-call.ts";
import { workspaceOf } from "../session-record.ts";
import type { PreviewGrants } from "./preview-grants.ts";
import type { PreviewHosts } from "./preview-hosts.ts";
import { openPreviewFile } from "./preview-targets.ts";

/** Path of links on the host of a preview. The secret follows it. */
export const LINK_PATH = "/.diminuendo/open/";

export interface SessionPreviewsOptions {
  readonly layout: Layout;
  readonly hosts: PreviewHosts;
  readonly grants: PreviewGrants;
}

/** REST operations of `/api/v1/sessions/{sessionId}/previews`. */
export class SessionPreviewsOperations implements rest.SessionPreviewsOperations<SessionCall> {
  readonly #options: SessionPreviewsOptions;

  constructor(options: SessionPreviewsOptions) {
    this.#options = options;
  }

  async create({ sessionId, body }: rest.SessionPreviewsCreateInput, call: SessionCall) {
    const { layout, hosts, grants } = this.#options;
    const { session, membership, http } = call;
    const { path, page } = body;
    const port = body.port ?? null;
    if ((port === null) === (path === undefined))
      throw invalidField("/port", "must be given if and only if path is not", "Give either port or path.");
    if (path !== undefined && page !== undefined) throw invalidField("/page", "requires port");
    const origin = await hosts.originOf(sessionId, port, http.gatewayUrl);
    if (session.record.archived) throw sessionArchived();
    if (path === undefined) await session.scope.admit(call);
    else await session.workspace.restore().then(() => openPreviewFile(workspaceOf(layout, session.record), path, http.closed));
    const first =
      path === undefined ? (page ?? "/") : `/${normalizePath(path).toWellFormed().split("/").map(encodeURIComponent).join("/")}`;
    const ancestors = hosts.ancestorsFor(http.gatewayUrl);
    const { secret, expiresAt } = grants.add({ membership, sessionId, port, origin, page: first, ancestors });
    return { status: 201, body: { url: `${origin}${LINK_PATH}${secret}`, expiresAt: new Date(expiresAt).toISOString() } } as const;
  }
}
