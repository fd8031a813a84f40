import type { Command } from "./command.ts";
import { COMMON } from "./shared-options.ts";

export const TRANSFER_COMMANDS: readonly Command[] = [
  {
    name: "export",
    about: "write the tenant, or sessions, to a ZIP archive",
    details:
      "The archive has sessions with their files, projects, uploads, skills, automations, settings, roles and rooms, but no credentials. " +
      "The exit code is 1 if something was left out because of an error.",
    example: "diminuendo export tenant.zip",
    arguments: [{ name: "FILE" }],
    options: {
      sessions: { type: "boolean", about: "export only the sessions" },
      session: { type: "string", value: "ID", about: "export only this session", isSession: true },
      ...COMMON,
    },
  },
  {
    name: "import",
    about: "add an archive, or conversations of ChatGPT or Claude, to the tenant",
    details:
      "It adds what the tenant lacks and replaces nothing, so it can be repeated. FILE is a ZIP archive or conversations.json. " +
      "The exit code is 1 if something was left out because of an error.",
    example: "diminuendo import tenant.zip --dry-run",
    arguments: [{ name: "FILE" }],
    options: {
      "dry-run": { type: "boolean", about: "name each bad entry, and change nothing" },
      copy: { type: "boolean", about: "import sessions again that the tenant has already" },
      agent: {
        type: "string",
        value: "TYPE",
        about: "agent that continues conversations of other products (default: that of the gateway)",
      },
      ...COMMON,
    },
  },
];
