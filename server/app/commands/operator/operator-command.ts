import type { Host } from "./host.ts";

export interface OperatorArguments {
  readonly argument: string;
  /** Null if no tenant was named. */
  readonly tenantId: string | null;
}

/** A command with its arguments. */
export interface OperatorRequest extends OperatorArguments {
  /** The words after `diminuendo operator`. */
  readonly name: string;
}

/** Answer of a gateway that has run a command. A failure is the message for the operator. */
export type OperatorAnswer = { readonly outcome: Outcome } | { readonly failure: string };

/** Result of a command. */
export interface Outcome {
  /** Printed to standard output. */
  readonly text: string;
  /** Printed to standard error. */
  readonly notice: string;
  /** Printed to standard output instead of the texts, on request. */
  readonly json: unknown;
}

/** @throws CommandFailure */
export type OperatorCommand = (host: Host, options: OperatorArguments) => Promise<Outcome>;
