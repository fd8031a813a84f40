import { GatewayError } from "#sdk";

/** Returns an error whose message has a line for each detail, such as a file with a conflict or the output of a hook. Pure. */
export function withDetails(error: unknown): unknown {
  if (!(error instanceof GatewayError)) return error;
  return new Error([error.message, ...error.details.map(({ message }) => message)].join("\n"), { cause: error });
}
