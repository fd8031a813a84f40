import type { Podium } from "../../agents/podium/podium.ts";
import type { CreditLedger } from "../../billing/credit-ledger.ts";
import type { SessionDirectory } from "../directory/session-directory.ts";
import type { CopyRemover } from "../homes/copy-remover.ts";
import type { SessionCall } from "../session-call.ts";
import type { SessionRepositories } from "../session-repositories.ts";
import type { SessionServices } from "../session-services.ts";

export interface SessionRemoverOptions extends Pick<SessionServices, "storage" | "logger"> {
  readonly directory: Pick<SessionDirectory, "forget">;
  readonly repositories: Pick<SessionRepositories, "end">;
  readonly credits: Pick<CreditLedger, "releaseSession">;
  readonly copies: Pick<CopyRemover, "after">;
  readonly configuration: { forgetSession(tenantId: string, sessionId: string): Promise<void> };
  /** Null if no agents run on Podium. */
  readonly podium: Podium | null;
}

/** Ends the work of sessions, and removes all that they have stored. */
export class SessionRemover {
  readonly #options: SessionRemoverOptions;

  constructor(options: SessionRemoverOptions) {
    this.#options = options;
  }

  /** Removes the session of a call. Concurrent calls share one removal. Announces nothing. */
  remove(call: SessionCall): Promise<void> {
    const { session } = call;
    session.deletion ??= this.#remove(call).catch((error: unknown) => {
      session.deletion = null;
      throw error;
    });
    return session.deletion;
  }

  async #remove(call: SessionCall): Promise<void> {
    const { session, actor } = call;
    const { tenantId } = call.membership;
    const { storage, directory, repositories, copies, credits, configuration, podium, logger } = this.#options;
    const { id } = session.record;
    await session.close("deleted");
    await repositories.end(id);
    // The end of its turn is charged, and must precede the deletion in the journal.
    await session.log.whenPersisted();
    // Record the deletion first, so that a gateway that is killed here completes it after its restart.
    await copies.after(call, "deleted", () => session.log.recordDeletion(actor));
    await credits
      .releaseSession(tenantId, id)
      .catch((error: unknown) => logger.warn({ tenantId, sessionId: id, error }, "releasing credits failed"));
    directory.forget(tenantId, id);
    void configuration.forgetSession(tenantId, id);
    podium?.records.releaseSession(id).catch((error: unknown) => {
      logger.warn({ tenantId, sessionId: id, error }, "deleting the instance of a session on Podium failed");
    });
    await storage.release({ kind: "session", sessionId: id });
    await storage.applyWal({ sessionId: id });
  }
}
