import { RequestError } from "@agentclientprotocol/sdk";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { AgentError } from "../../runtime/agent-runtime.ts";

/** Runs the handler of an agent's request. Converts its errors to JSON-RPC errors. */
export async function handleRequest<T>(answer: () => Promise<T>): Promise<T> {
  try {
    return await answer();
  } catch (error) {
    throw requestErrorOf(error);
  }
}

/** Returns an error as a text that begins with the protocol's words for a missing resource, if that is its cause. */
export function requestErrorText({ code, message }: Pick<RequestError, "code" | "message">): string {
  const missing = RequestError.resourceNotFound();
  return code === missing.code ? `${missing.message}: ${message}` : message;
}

function requestErrorOf(error: unknown): RequestError {
  if (error instanceof RequestError) return error;
  if (error instanceof GatewayError) {
    const data = { code: error.code };
    if (error.code === "FILE_NOT_FOUND") return new RequestError(RequestError.resourceNotFound().code, error.message, data);
    return new RequestError(RequestError.invalidParams().code, error.message, data);
  }
  if (error instanceof AgentError) {
    const { code, message } = error.failure;
    const kind = code === "FILE_NOT_FOUND" ? RequestError.resourceNotFound() : RequestError.internalError();
    return new RequestError(kind.code, message, { code });
  }
  const { code } = error as NodeJS.ErrnoException;
  const reason = typeof code === "string" ? code : error instanceof Error ? error.message : "unknown error";
  return new RequestError(RequestError.internalError().code, `The request failed: ${reason}.`);
}
