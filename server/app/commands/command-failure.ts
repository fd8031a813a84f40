/** A command cannot be carried out. The message explains why, and what to do. */
export class CommandFailure extends Error {
  override readonly name = "CommandFailure";
}

/** Returns the message for whoever runs the command. @throws the error itself if it is a fault of the program */
export function explain(error: unknown): string {
  if (error instanceof CommandFailure) return error.message;
  const { code = "", message } = error as Error & { code?: string };
  if (/^SQLITE_(READONLY|CANTOPEN|PERM|AUTH)/.test(code)) {
    return `This user may not change the gateway's data (${message}). Run the command as the gateway's user.`;
  }
  if (code.startsWith("SQLITE_")) return `The gateway's data cannot be changed: ${message}.`;
  throw error;
}
