import type { TerminalComplete } from "../../../../generated/gateway/types.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { type Fields, isRecord, textField } from "../../../core/util/objects.ts";

/** Maximum length of the name of a signal, in code points. */
const MAX_SIGNAL_LENGTH = 32;

/** Exit status of a command. Empty if the agent does not know it. */
export type ReportedExit = Pick<TerminalComplete, "exitCode" | "signal">;

/** An update on a command that the agent runs itself, instead of in a terminal of the gateway. */
export interface TerminalReport {
  /** Undefined if the agent names no terminal. */
  readonly terminalId: string | undefined;
  /** Text to append to the output. Agents merge standard output and standard error. */
  readonly data: string;
  /** Undefined if the report does not end the command. */
  readonly exit: ReportedExit | undefined;
}

/** Reads the terminal extension of ACP from `_meta` of a tool call. Returns undefined if the tool call does not use it. */
export function terminalReportOf({ _meta: meta }: Fields): TerminalReport | undefined {
  if (!isRecord(meta)) return undefined;
  const { terminal_info: info, terminal_output_delta: delta, terminal_output: chunk, terminal_exit: exit } = meta;
  const output = delta ?? chunk;
  const part = [info, output, exit].find(isRecord);
  if (part === undefined) return undefined;
  return {
    terminalId: textField(part, "terminal_id"),
    data: textField(output, "data") ?? "",
    exit: isRecord(exit) ? reportedExit(exit) : undefined,
  };
}

/** Reads an exit status from `terminal_exit`, or from the raw output of a command that has none, such as a search. */
export function reportedExit(fields: unknown): ReportedExit {
  if (!isRecord(fields)) return {};
  const signal = textField(fields, "signal");
  if (signal !== undefined) return { signal: truncate(signal, MAX_SIGNAL_LENGTH) };
  const exitCode = fields["exit_code"];
  return typeof exitCode === "number" && Number.isSafeInteger(exitCode) ? { exitCode } : {};
}

/** Describes why a command has failed. Returns undefined if its exit status shows no failure. */
export function failureOfExit({ exitCode = 0, signal }: ReportedExit): string | undefined {
  if (signal !== undefined) return `The command was ended by ${signal}.`;
  return exitCode === 0 ? undefined : `The command exited with code ${exitCode}.`;
}
