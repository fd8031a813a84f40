import { fenced } from "../../../core/util/escaping.ts";
import type { JobTurn } from "../../../sessions/api/background/job-turn.ts";
import { READING_SUBCOMMANDS } from "../../permission-rules/reading-git.ts";
import { isRoutine } from "../routine-requests.ts";
import type { Step } from "./step.ts";

/** The policy for the requests of a repair. */
interface RepairPermissions extends Pick<JobTurn, "permissions" | "allows"> {
  /** Paragraph of the prompt that names what needs no permission. */
  readonly advice?: string;
}

export function repairPermissions({ parts, key: { tenantId }, landing, session }: Step): RepairPermissions {
  const { permissions } = landing.options;
  if (permissions !== "routine") return { permissions };
  const { id, agentType, restrictions } = session.record;
  const isSandboxed = parts.sessions.sandboxPolicy.isolationOf(agentType, restrictions?.hosts, tenantId) !== undefined;
  // An edit followed by a test run executes any code, and a comment can ask for both.
  if (!isSandboxed && landing.repair?.comments?.length) return { permissions: "ask" };
  const { command, setupCommand } = landing.approval.tests;
  const accepted = Object.entries({ "set-up": setupCommand, test: command }).flatMap(([name, text]) => (text ? [{ name, text }] : []));
  const scope = { workspace: parts.storage.layout.workspace(id), commands: accepted.map(({ text }) => text) };
  const advice = [
    "Nobody is watching this turn, and a request for permission stops it until a person answers. Where you can, use only what needs none:",
    "Read and change the files of the working tree with your file tools, not with shell commands.",
    `Run these commands of git in its top folder, with their usual options: ${READING_SUBCOMMANDS.join(", ")}.`,
    ...accepted.map(
      ({ name, text }) => `Run the ${name} command in that folder, exactly as written and without arguments:\n${fenced(text)}`,
    ),
  ];
  return {
    permissions: "ask",
    allows: async (request) => isRoutine(request, { ...scope, hooksPath: await parts.hooksPath(tenantId, session.record) }),
    advice: advice.join("\n"),
  };
}
