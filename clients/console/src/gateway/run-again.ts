import type { TurnStarted } from "#sdk";
import { messageOf } from "../page/drafts.ts";
import { attachAgain, attachmentsOf, detach } from "./attachments.ts";
import type { OpenSession } from "./open-session.ts";

/** Runs the prompt of a turn again, with its files. If that fails, the text field explains why. */
export async function runAgain(session: OpenSession, { text, attachments }: TurnStarted): Promise<void> {
  const { problem } = messageOf(session.id);
  const attached = attachAgain(attachments);
  problem.value = null;
  try {
    await session.run(text, await attachmentsOf(attached));
  } catch (error) {
    detach(attached);
    problem.value = (error as Error).message;
  }
}
