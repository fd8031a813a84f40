import { ClosedError, ConnectionLostError, GatewayError, UnexpectedAnswerError } from "#sdk/shared/errors";
import { unsentOf } from "#sdk/shared/unsent";
import { freeBranchOf, offeredAccounts, replacedCommit } from "../shared/error-details.ts";
import { EXIT, type ExitCode } from "./exit-codes.ts";
import { localGatewayUrl } from "./gateway/local-gateway.ts";
import { LoginEndedError } from "./gateway/logins.ts";
import { proxyFailure } from "./gateway/proxy.ts";
import { harmless } from "./style.ts";

/** The gateway cannot be reached. The message explains what to do. */
export class UnreachableError extends Error {
  override readonly name = "UnreachableError";
}

interface Gateway {
  readonly url: string;
  readonly token: string | null;
}

const TOKEN_CODES: readonly string[] = ["AUTH_FAILED", "AUTH_TIMEOUT"];
/** By error code, the paths of details that are not problems of a field: the files of a delivery, and the output of a hook. */
const LISTS: Readonly<Record<string, readonly string[]>> = {
  CONFLICT: ["/body/how", "/body/commit"],
  INVALID_STATE: ["/body/how", "/body"],
};
/** Remedies, by the paths of details that name a cause, or a field with which a request can be repeated. */
const REMEDIES: Readonly<Record<string, string>> = {
  "/body/skipHooks": "To continue without hooks, add --skip-hooks.",
  "/body/skipSigning": "To continue without a signature, add --skip-signing.",
  "/body/connection": "Check the connection to the server, and try again.",
  "/body/login": "Check that the repository's token, or your git login, may push.",
  "/body/serverRules": "The server's rules reject this push.",
  "/body/threadId": "The command sessions feedback shows the current IDs of the threads.",
};

/** Returns the message and exit code for an error of a command. @param gateway the URL and token that the command has used */
export function failureOf(error: unknown, gateway: Gateway): { message: string; exitCode: ExitCode } {
  if (error instanceof ClosedError && error.cause instanceof Error) return failureOf(error.cause, gateway);
  const message = errorText(error);
  if (error instanceof GatewayError) {
    if (error.code === "UNAUTHENTICATED") {
      // The gateway closes connections whose token expires.
      const problem =
        gateway.token === null
          ? "The gateway requires a token. Run: diminuendo login, or set DIMINUENDO_TOKEN."
          : "The token has expired. Set DIMINUENDO_TOKEN to a new one.";
      return { message: problem, exitCode: EXIT.unauthorized };
    }
    if (TOKEN_CODES.includes(error.code)) {
      const remedy = gateway.token === null ? "Run: diminuendo login" : "Set DIMINUENDO_TOKEN to a valid token.";
      return { message: `${message}\n${remedy}`, exitCode: EXIT.unauthorized };
    }
    const replaced = replacedCommit(error);
    if (replaced !== undefined) {
      return { message: harmless(`${error.message} (${error.code})\nConfirm it with: --replaces ${replaced}`), exitCode: EXIT.failed };
    }
    const free = freeBranchOf(error);
    if (free !== undefined) {
      const remedy = `Rename it with: diminuendo sessions rename-branch $ID ${free}`;
      return { message: harmless(`${error.message} (${error.code})\n${remedy}`), exitCode: EXIT.failed };
    }
    const choices = offeredAccounts(error).map((account) => `  diminuendo repositories update . --account ${account}`);
    if (choices.length > 0) {
      const lines = [
        `${error.message} (${error.code})`,
        "To use another account of gh, run this in the folder, and try again:",
        ...choices,
      ];
      return { message: harmless(lines.join("\n")), exitCode: EXIT.failed };
    }
    if (error.code === "AGENT_NOT_FOUND") return { message: `${message}\nList the agents with: diminuendo agents`, exitCode: EXIT.failed };
    return { message, exitCode: error.code === "FORBIDDEN" ? EXIT.unauthorized : EXIT.failed };
  }
  if (error instanceof LoginEndedError) return { message, exitCode: EXIT.unauthorized };
  if (error instanceof UnreachableError) return { message, exitCode: EXIT.unreachable };
  if (error instanceof ConnectionLostError) {
    return { message: unsentOf(error) === null ? message : unreachable(gateway.url, error).message, exitCode: EXIT.unreachable };
  }
  const isDown = error instanceof UnexpectedAnswerError && [502, 503].includes(error.status);
  return { message: isDown ? `${message} The gateway may be restarting. Try again.` : message, exitCode: EXIT.failed };
}

/** Returns the error for a gateway that does not respond. @param url URL of the gateway; a password in it is not shown */
export function unreachable(url: string, error: unknown): UnreachableError {
  const { protocol, host, pathname } = new URL(url);
  const advice =
    url === localGatewayUrl(process.env)
      ? "To start it again, run diminuendo in a repository. In a script, add --sandbox or --no-sandbox. To forget it, run: diminuendo stop"
      : "Start a gateway with: diminuendo start";
  const unsent = unsentOf(proxyFailure()) ?? unsentOf(error);
  const reason = unsent === null || unsent.kind === "connection" ? advice : unsent.explanation;
  return new UnreachableError(`The gateway at ${protocol}//${host}${pathname.replace(/\/$/, "")} cannot be reached. ${reason}`);
}

/** Formats an error for the user. */
export function errorText(error: unknown): string {
  if (!(error instanceof GatewayError)) return error instanceof Error ? harmless(error.message) : String(error);
  const isListed = (path: string) => LISTS[error.code]?.includes(path);
  const details = (error.details ?? []).map(
    ({ path, message }) => `\n  ${REMEDIES[path] ?? harmless(isListed(path) ? message : `${path} ${message}`)}`,
  );
  return `${harmless(error.message)} (${error.code})${details.join("")}`;
}
