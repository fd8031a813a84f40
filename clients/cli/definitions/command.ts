import type { Options } from "../arguments.ts";

/** An argument of a command. */
export interface Argument {
  readonly name: string;
  readonly isOptional?: boolean;
  /** Whether it takes all remaining words. Only for the last argument. */
  readonly isRest?: boolean;
  /** Possible values. Others are invalid. */
  readonly choices?: readonly string[];
  /** Whether the value is the ID of a session. */
  readonly isSession?: boolean;
}

export interface Command {
  /** One or two words, for example `sessions list`. */
  readonly name: string;
  readonly about: string;
  /** Further help, in one paragraph. */
  readonly details?: string;
  /** A command line as typed in a shell. */
  readonly example: string;
  readonly arguments?: readonly Argument[];
  readonly options: Options;
}
