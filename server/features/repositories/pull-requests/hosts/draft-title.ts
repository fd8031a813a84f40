/** The way in which a host marks drafts in their titles. */
export interface DraftMarker {
  /** Prefix that the gateway writes. */
  readonly prefix: string;
  /** All prefixes that the host recognizes. */
  readonly pattern: RegExp;
}

export const GITLAB_DRAFT: DraftMarker = { prefix: "Draft: ", pattern: /^(?:(?:\[draft\]|\(draft\)|draft:)\s*)+/i };
/** The defaults of `WORK_IN_PROGRESS_PREFIXES`. */
export const GITEA_DRAFT: DraftMarker = { prefix: "WIP: ", pattern: /^(?:(?:\[wip\]|wip:)\s*)+/i };

/** Returns the title to send. A prefix that the user has written stays, and makes the pull request a draft. */
export function joinTitle({ prefix, pattern }: DraftMarker, { title, draft }: { title: string; draft: boolean }): string {
  return draft && !pattern.test(title) ? prefix + title : title;
}

/** Splits a title that was received. */
export function splitTitle({ pattern }: DraftMarker, title: string): { title: string; draft: boolean } {
  return { title: title.replace(pattern, "") || title, draft: pattern.test(title) };
}
