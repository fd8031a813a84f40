import { basename } from "node:path";
import { RequestError } from "@agentclientprotocol/sdk";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { truncate } from "../../core/security/error-message.ts";
import { redactSecrets } from "../../core/security/redact-secrets.ts";
import { isRecord, textField } from "../../core/util/objects.ts";
import type { Isolation } from "../process/isolation.ts";
import type { ExitStatus } from "../process/process-group.ts";
import { missingProgramAdvice } from "../process/sandbox.ts";
import { AgentError } from "../runtime/agent-runtime.ts";
import type { LastOutput } from "./program/last-output.ts";

/** Maximum length of a program's name in an error message, in UTF-16 units. */
const NAME_UNITS = 120;
const LAST_OUTPUT = " Its last output: ";
/** Minimum space for a program's last output. Less would not explain anything. In UTF-16 units. */
const USEFUL_UNITS = 40;
/** Exit code of a shell that has not found a program. */
const NOT_FOUND_CODE = 127;

/** Whether an agent rejected a request because authentication is required. */
export function asksForAuthentication(error: unknown): boolean {
  return error instanceof RequestError && error.code === RequestError.authRequired().code;
}

/** Whether an agent rejected a request because it does not have the session. */
export function isSessionNotFound(error: unknown, sessionId: string): boolean {
  if (!(error instanceof RequestError) || error.code !== RequestError.resourceNotFound().code) return false;
  return isRecord(error.data) && Object.values(error.data).includes(sessionId);
}

/** Converts an agent's error response. Many agents put the reason into `data` instead of the message. */
export function agentErrorOf(error: unknown, code: "AGENT_UNAVAILABLE" | "AGENT_FAILED"): AgentError {
  if (error instanceof AgentError) return error;
  if (!(error instanceof RequestError)) return new AgentError({ code, message: "The agent violated the Agent Client Protocol." });
  const { message, data } = error;
  const detail = typeof data === "string" ? data : isRecord(data) ? (textField(data, "details") ?? textField(data, "message")) : undefined;
  return new AgentError({ code, message: detail === undefined ? message : `${message}: ${detail}` });
}

/** Describes the exit status of a process. Follows the program's name in a sentence. */
export function describeExit({ exitCode, signal }: ExitStatus): string {
  return signal === null ? `exited with code ${exitCode}` : `was killed by ${signal}`;
}

/** Like `describeExit`, with the end of the sentence, and the remedy if the program has missed another one in its sandbox. */
export function explainExit(status: ExitStatus, isolation: Isolation | undefined): string {
  const advice = status.exitCode === NOT_FOUND_CODE && isolation !== undefined ? ` ${missingProgramAdvice(isolation)}` : "";
  return `${describeExit(status)}.${advice}`;
}

/** Returns an error message with the program's name without its folder, the problem, and the program's last output. */
export function programFailureMessage(command: string, what: string, lastOutput?: LastOutput): string {
  const program = basename(command) || command;
  const name = program.length <= NAME_UNITS ? program : `…${program.slice(1 - NAME_UNITS)}`.toWellFormed();
  const text = truncate(`The agent's program "${redactSecrets(name)}" ${what}`, LIMITS.errorMessageLength);
  const room = LIMITS.errorMessageLength - text.length - LAST_OUTPUT.length;
  const last = lastOutput !== undefined && room >= USEFUL_UNITS ? lastOutput.summarize(room) : "";
  return last === "" ? text : `${text}${LAST_OUTPUT}${last}`;
}
