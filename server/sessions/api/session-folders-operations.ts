import { realpath } from "node:fs/promises";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { nullIfAbsent } from "../../core/util/files.ts";
import type { SessionCall } from "../session-call.ts";
import { workspaceOf } from "../session-record.ts";

/** REST operations of `/api/v1/sessions/{sessionId}/folder`. The tenants of a team's server learn no path of its machine. */
export class SessionFoldersOperations implements rest.SessionFoldersOperations<SessionCall> {
  readonly #layout: Layout;
  readonly #isOwnMachine: boolean;

  constructor(layout: Layout, isDevelopment: boolean) {
    this.#layout = layout;
    this.#isOwnMachine = isDevelopment && !layout.hasCopies;
  }

  async read(_input: rest.SessionFoldersReadInput, { session }: SessionCall) {
    if (this.#isOwnMachine) await session.workspace.restore();
    const path = this.#isOwnMachine ? await realpath(workspaceOf(this.#layout, session.record)).catch(nullIfAbsent) : null;
    return { status: 200, body: { path } } as const;
  }
}
