import type { RestClient } from "#sdk";
import { trustText } from "../../../../packages/project-setup/trust-text.ts";
import { setupPatch } from "../../../shared/repository-setup.ts";
import { isConfirmed } from "../../confirmation.ts";
import { printMessage } from "../../output.ts";
import { describeSetup } from "../integrations/repository-setup.ts";

/**
 * Offers the proposed set-up and the untrusted programs of a repository before its tasks start, because nobody is there later.
 *
 * @param asks if false, it only names the commands that accept them
 */
export async function offerConsent(rest: RestClient, repositoryId: string, asks: boolean): Promise<void> {
  // Only those who may accept a proposal can read it.
  const proposal = (await rest.repositorySetups.propose({ repositoryId }).catch(() => null))?.body;
  if (proposal?.needsReview && proposal.problem === undefined) {
    const { settings, hash: reviewedSetup } = proposal;
    if (asks) process.stderr.write(`${describeSetup(proposal, settings, (await rest.repositories.read({ repositoryId })).body)}\n`);
    if (asks && (await isConfirmed("Save this set-up, and run its commands for tasks?")))
      await rest.repositories.update({ repositoryId, body: { ...setupPatch(settings), reviewedSetup } });
    else printMessage(`The proposed set-up is not used. See it with: diminuendo repositories setup ${repositoryId}`);
  }
  if (proposal?.consent === undefined) return;
  if (asks) process.stderr.write(`${trustText(proposal.consent)}\n`);
  if (asks && (await isConfirmed("Accept?"))) await rest.repositories.update({ repositoryId, body: proposal.consent.acceptance });
  else printMessage(`Tasks work without the repository's untrusted programs. See them with: diminuendo repositories trust ${repositoryId}`);
}
