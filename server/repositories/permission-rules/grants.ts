import type { PermissionOption } from "../../../generated/gateway/types.ts";
import type { AgentPermission } from "../../agents/runtime/agent-runtime.ts";
import { isRecord } from "../../core/util/objects.ts";
import { FILTER, plainCommand, portable, RELATIVE_FOLDER, simpleCommands } from "./command-line.ts";

/*
 * The meaning of "always allow". The Agent Client Protocol gives an option only a label, which is also all that the user has agreed to. So
 * a grant exceeds the very request only as far as a label of a known form says. All functions are pure.
 */

/** The part of a permission rule that specifies what it allows. */
export interface Grant {
  readonly scope: "command" | "prefix" | "tool" | "call";
  readonly pattern: string;
}

/** The effect of an option. */
export interface Grants {
  readonly grants: readonly Grant[];
  /** Whether the grants replace the agent's own rule, so that it needs only a single approval. */
  readonly isComplete: boolean;
}

/** Maximum length of a pattern, in UTF-16 units. */
const MAX_PATTERN = 2000;

const LASTING = /\balways\b|don't ask again|\bfuture\b/i;
const TEMPORARY = /\bthis (?:session|conversation|turn)$/i;
/** Kinds of tools whose "always" is a mode of the session. */
const MODE_KINDS: readonly unknown[] = ["edit", "delete", "move", "switch_mode"];

/** Labels of Codex for a prefix, and of Claude Code for a list of commands and for anything else. */
const CODEX_PREFIX = /^Yes, and don't ask again for commands that start with `(.*?)`?$/s;
const CLAUDE_COMMANDS = /^Yes, and don't ask again for (.+) commands$/s;
const CLAUDE_TOOL = /^Yes, and don't ask again for (.+?)(?: commands)?$/s;

/** Returns the effect of choosing an option; null if it does not outlast the session. */
export function grantsOf(request: AgentPermission, option: PermissionOption, workspace: string): Grants | null {
  const { kind, optionId, name } = option;
  const isLasting = kind === "allow_always" && LASTING.test(name) && !TEMPORARY.test(name) && !/session/i.test(optionId);
  if (!isLasting || MODE_KINDS.includes(request.kind) || !isRecord(request.input)) return null;
  const label = portable(name, workspace);
  const command = plainCommand(request, workspace);
  const found = command === null ? toolGrants(request, request.input, label, workspace) : commandGrants(command, label);
  return found.grants.every(({ pattern }) => pattern.length <= MAX_PATTERN && !pattern.includes("\0")) ? found : null;
}

/** Whether grants allow a request. They never do if the agent offers no lasting option, as for a command that the user wants to be asked for. */
export function allows(granted: readonly Grant[], request: AgentPermission, workspace: string): boolean {
  const has = ({ scope, pattern }: Grant) => granted.some((grant) => grant.scope === scope && grant.pattern === pattern);
  const command = plainCommand(request, workspace);
  return request.options.some((option) => {
    const offered = grantsOf(request, option, workspace);
    if (offered === null) return false;
    if (command === null) return offered.grants.every(has);
    // Any other label says that the command needs more, such as a folder outside of the workspace.
    const needsOnlyCommands = CODEX_PREFIX.test(option.name) || CLAUDE_COMMANDS.test(option.name);
    return has({ scope: "command", pattern: command }) || (needsOnlyCommands && coversParts(granted, command));
  });
}

function commandGrants(command: string, label: string): Grants {
  const parts = partsOf(command);
  const exact: Grant = { scope: "command", pattern: command };
  const prefix = CODEX_PREFIX.exec(label)?.[1];
  const named = prefix === undefined ? (CLAUDE_COMMANDS.exec(label)?.[1]?.split(/, and |, | and /) ?? []) : [`${prefix} *`];
  const grants = named.flatMap((item): Grant[] => {
    if (item === command || parts.includes(item)) return [{ scope: "command", pattern: item }];
    const pattern = item.slice(0, -" *".length);
    return item.endsWith(" *") && parts.some((part) => beginsWith(part, pattern)) ? [{ scope: "prefix", pattern }] : [];
  });
  const isCovered = coversParts(grants, command) || grants.some(({ scope, pattern }) => scope === "command" && pattern === command);
  // Codex would store its rule for all repositories.
  const isComplete = prefix !== undefined || (named.length > 0 && grants.length === named.length);
  return { grants: isCovered ? grants : [...grants, exact], isComplete };
}

function toolGrants({ kind, toolName, title }: AgentPermission, input: Record<string, unknown>, label: string, workspace: string): Grants {
  const whole = (pattern: string): Grants => ({ grants: [{ scope: "tool", pattern }], isComplete: true });
  const { server, tool, command } = input;
  // The model describes the same command differently each time.
  const call = command === undefined ? input : { ...input, description: undefined };
  const named = kind === "execute" || toolName === kind ? undefined : CLAUDE_TOOL.exec(label)?.[1];
  if (named !== undefined) return whole(named === toolName ? named : `${toolName}: ${named}`);
  // The options of Codex for a tool of an MCP server, and for a host.
  if (label === "Always allow" && Object.keys(input).sort().join() === "arguments,server,tool") return whole(`${server}: ${tool}`);
  if (label === "Yes, and allow this host in the future") return whole(title);
  return { grants: [{ scope: "call", pattern: portable(`${title} ${JSON.stringify(call)}`, workspace) }], isComplete: false };
}

/** Whether each simple command of a line is granted, or only changes the folder or shortens output. */
function coversParts(granted: readonly Grant[], command: string): boolean {
  const isGranted = (part: string) =>
    granted.some(({ scope, pattern }) => (scope === "prefix" ? beginsWith(part, pattern) : scope === "command" && part === pattern));
  const isHarmless = (part: string) => FILTER.test(part) || (part.startsWith("cd ") && RELATIVE_FOLDER.test(part.slice("cd ".length)));
  const parts = partsOf(command);
  return parts.some(isGranted) && parts.every((part) => isGranted(part) || isHarmless(part));
}

function partsOf(command: string): string[] {
  return simpleCommands(command).map(({ words }) => words.join(" "));
}

function beginsWith(part: string, prefix: string): boolean {
  return `${part} `.startsWith(`${prefix} `);
}
