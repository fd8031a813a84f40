import type { JSX } from "preact";
import { awaitsConsent, SetupQuestion, type SetupSubject } from "../repositories/setup-card.tsx";
import { TestCommandHint } from "../repositories/test-command-hint.tsx";

/** The questions about a repository that nobody could answer once its tasks work unattended. */
export function RepositoryConsent({ onDone, ...subject }: SetupSubject & { onDone: () => void }): JSX.Element {
  const { id, testCommand } = subject.repository;
  const hint = testCommand === undefined && (
    <TestCommandHint repositoryId={id} effect="only a pull request with checks can land" onSaved={onDone} />
  );
  return <SetupQuestion {...subject} isOpen onDone={onDone} otherwise={hint} />;
}

/** @throws Error while `RepositoryConsent` has a question */
export async function requireConsent(subject: SetupSubject): Promise<void> {
  if (await awaitsConsent(subject)) throw new Error(`Accept or dismiss the set-up of ${subject.repository.name} first.`);
}
