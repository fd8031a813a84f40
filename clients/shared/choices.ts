import type { RestClient, Session } from "#sdk";

/** A choice that the user's preferences keep for each repository: the way to deliver, the method of an update, or that of a merge. */
type Choice = "delivery" | "update" | "merge";

/** Returns what the user has last chosen for a session's repository; undefined if that is unknown. Never rejects. */
export async function readChoice(rest: RestClient, session: Session, choice: Choice): Promise<unknown> {
  return (await rest.me.readPreferences().catch(() => null))?.body.preferences[keyOf(session, choice)];
}

/** Stores the user's choice for a session's repository. Never rejects. */
export async function rememberChoice(rest: RestClient, session: Session, choice: Choice, value: string): Promise<void> {
  await rest.me.updatePreferences({ body: { preferences: { [keyOf(session, choice)]: value } } }).catch(() => undefined);
}

function keyOf({ source }: Session, choice: Choice): string {
  return `${choice}.${source?.repositoryId ?? "github"}`;
}
