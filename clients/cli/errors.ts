/** Invalid command-line arguments. The message explains why. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

/** A command cannot do what it was asked for. The message explains why, and what to do. */
export class CommandError extends Error {
  override readonly name = "CommandError";
}
