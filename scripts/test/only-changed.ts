/** Variable in which `npm run spec:check` names the changed types, paths, messages and methods, separated by spaces. */
export const CHANGED_NAMES = "SPEC_CHANGED_NAMES";

/**
 * Returns all cases, except under `npm run spec:check`. There it returns those whose title has a changed name as a word, and the first
 * one, because a test without cases fails.
 */
export function onlyChanged<Case>(cases: readonly Case[], titleOf: (one: Case) => string): Case[] {
  const names = process.env[CHANGED_NAMES]?.split(" ");
  const isChanged = (title: string) => names === undefined || title.split(" ").some((word) => names.includes(word));
  return cases.filter((one, index) => index === 0 || isChanged(titleOf(one)));
}
