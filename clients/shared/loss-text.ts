/** Describes the event `files_lost`. */
export function lossText({ storedAt }: { readonly storedAt?: number }): string {
  const since = storedAt === undefined ? "" : ` after ${new Date(storedAt).toLocaleString()}`;
  return `The session has lost its worker. Changes to files${since} may be missing. The conversation is complete.`;
}
