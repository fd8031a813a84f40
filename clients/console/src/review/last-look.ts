/** A state of a session's files that the person has had on the screen. */
export interface Look {
  readonly checkpoint: string;
  readonly tree: string;
  /** ID of the last turn then; empty if there was none. */
  readonly turnId: string;
}

/** The latest look, and the one that "since I last looked" compares it with. */
export interface Looks {
  readonly latest?: Look;
  readonly earlier?: Look;
}

/**
 * Returns the look that the files are compared with. It stays until there is another turn, so that a reload, an edit or an update from
 * the base does not hide changes in the middle of a review. Pure.
 */
export function lookBefore({ latest, earlier }: Looks, turnId: string): Look | undefined {
  return latest?.turnId === turnId ? earlier : latest;
}

/** Adds a look. Pure. */
export function withLook(looks: Looks, look: Look): Looks {
  // Without a further turn, the files can change in an editor or a terminal.
  const earlier = lookBefore(looks, look.turnId) ?? (looks.latest?.tree === look.tree ? undefined : looks.latest);
  return { latest: look, ...(earlier !== undefined && { earlier }) };
}
