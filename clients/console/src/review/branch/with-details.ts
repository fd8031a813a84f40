import { GatewayError } from "#sdk";

/** Returns an error whose message has a line for each detail, such as a file with a conflict or the output of a hook. Pure. */
export function withDetails(error: unknown): unknown {
  if (!(error instanceof GatewayError)) return error;
  const lines = error.details.filter(({ path }) => !path.startsWith("/body/skip")).map(({ message }) => message);
  const isRepeated = lines.length === 1 && error.message.endsWith(` ${lines[0]}`);
  return new Error([error.message, ...(isRepeated ? [] : lines)].join("\n"), { cause: error });
}
