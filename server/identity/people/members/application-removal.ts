import type { JobDefinition } from "../../../core/jobs/job.ts";
import type { DirectoryAccounts } from "../../provider/protocol.ts";

/** Returns the job that revokes the applications of a removed member, so that they do not work again if the person rejoins. */
export function applicationRemoval(
  accounts: DirectoryAccounts | null,
): JobDefinition<{ readonly userId: string; readonly before: number }> {
  return {
    type: "member.revoke_applications",
    timeLimit: 120_000,
    removeWhenDone: true,
    run: async (input, { tenantId }) => {
      await accounts?.command({ kind: "end-applications", tenantId, ...input });
    },
  };
}
