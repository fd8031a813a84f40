/** A run that has posted something. */
export interface Poster {
  readonly automationId: string;
  readonly runId: string;
}

const MARKER = /^<!-- diminuendo automation=([0-9a-f-]{36}) run=([0-9a-f-]{36}) -->/;

/** Returns the hidden comment with which each post begins. At the end, a block of code that is not closed would show it. */
export function postMarker({ automationId, runId }: Poster): string {
  return `<!-- diminuendo automation=${automationId} run=${runId} -->`;
}

/** Returns the run that has posted a text; null for other texts, also for those that quote a post. */
export function parseMarker(text: string): Poster | null {
  const [, automationId, runId] = MARKER.exec(text) ?? [];
  return automationId === undefined || runId === undefined ? null : { automationId, runId };
}
