import type { McpServer } from "#sdk";
import type { Options } from "../../arguments.ts";
import { command } from "../../command.ts";
import type { OptionValues } from "../../command-line.ts";
import { UsageError } from "../../errors.ts";
import { mcpServerOf } from "../../options/mcp-config.ts";
import { readSecret } from "../../options/secrets.ts";
import { listing } from "../../output.ts";
import { oneLine } from "../../style.ts";

const TEXT_LENGTH = 100;

const OWNER_OPTIONS = {
  session: { value: "ID", about: "servers of this session", isSession: true },
  agent: { value: "TYPE", about: "servers of all of the tenant's sessions with this agent" },
} as const satisfies Options;

export const COMMANDS = [
  command({
    name: "mcp list",
    about: "list the MCP servers of a session or an agent",
    example: "diminuendo mcp list --session $ID",
    options: OWNER_OPTIONS,
    async run({ options, rest }) {
      const owner = ownerOf(options);
      const found = await Array.fromAsync("sessionId" in owner ? rest.sessionMcpServers.list(owner) : rest.agentMcpServers.list(owner));
      return listing(
        found,
        ["NAME", "TYPE", "SERVER", "SECRETS", "SET FOR"],
        serverRow,
        "No MCP servers. Add one with: diminuendo mcp add",
      );
    },
  }),
  command({
    name: "mcp add",
    about: "add or replace an MCP server of a session or an agent",
    details:
      "SERVER is a URL, or a program on the gateway's machine with its arguments. Write -- before a program whose arguments begin with a dash.",
    example: "diminuendo mcp add docs https://mcp.example.com/mcp --agent claude --header Authorization",
    arguments: [{ name: "NAME" }, { name: "SERVER", isRest: true }],
    options: {
      ...OWNER_OPTIONS,
      env: { value: "NAME[=VALUE]", about: "variable of the program, by default with your value; repeatable", multiple: true },
      header: { value: "NAME[:VALUE]", about: "header for the URL, whose value is by default asked for; repeatable", multiple: true },
      transport: { value: "TYPE", about: "stdio, http or sse (default: http for a URL)", choices: ["stdio", "http", "sse"] },
    },
    async run({ args: [name, ...words], options, rest }) {
      const owner = ownerOf(options);
      const ask = (header: string) => readSecret(`Value of ${oneLine(header, TEXT_LENGTH)} (not shown): `);
      const input = { name, body: await mcpServerOf(words, options, { env: process.env, ask }) };
      const { body } = await ("sessionId" in owner
        ? rest.sessionMcpServers.write({ ...owner, ...input })
        : rest.agentMcpServers.write({ ...owner, ...input }));
      const effect = "sessionId" in owner ? "The agent receives it with the next turn." : "Agents receive it with their next start.";
      return { json: body, note: `Stored ${body.name}. ${effect}` };
    },
  }),
  command({
    name: "mcp remove",
    about: "remove an MCP server of a session or an agent",
    example: "diminuendo mcp remove docs --agent claude",
    arguments: [{ name: "NAME" }],
    options: OWNER_OPTIONS,
    async run({ args: [name], options, rest }) {
      const owner = ownerOf(options);
      await ("sessionId" in owner ? rest.sessionMcpServers.delete({ ...owner, name }) : rest.agentMcpServers.delete({ ...owner, name }));
      return { json: { name, deleted: true }, note: `Removed ${oneLine(name, TEXT_LENGTH)}.` };
    },
  }),
];

/** @throws UsageError */
function ownerOf({ session, agent }: OptionValues<typeof OWNER_OPTIONS>): { sessionId: string } | { agentType: string } {
  if (session !== undefined && agent === undefined) return { sessionId: session };
  if (agent !== undefined && session === undefined) return { agentType: agent };
  throw new UsageError("Give either --session or --agent.");
}

function serverRow({ name, type, command: program, origin, secretNames, source }: McpServer): string[] {
  return [name, type, program ?? origin ?? "", secretNames.join(", "), source].map((text) => oneLine(text, TEXT_LENGTH));
}
