import type { Options } from "../arguments.ts";
import type { Argument, Command } from "./command.ts";
import { COMMON, PERMISSION_OPTION } from "./shared-options.ts";

const SKILL: Argument = { name: "SKILL" };

/** Options for the scope of a skill, which is the whole tenant without one. */
const SKILL_SCOPE_OPTIONS = {
  project: { type: "string", value: "ID", about: "only for this project" },
  session: { type: "string", value: "ID", about: "only for this session", isSession: true },
} as const satisfies Options;

/** Commands for what agents work with: credentials, integrations, skills, and API keys for programs. */
export const RESOURCES_COMMANDS: readonly Command[] = [
  {
    name: "credentials list",
    about: "list the credentials for agents, without their values",
    example: "diminuendo credentials list",
    options: COMMON,
  },
  {
    name: "credentials set",
    about: "store a credential, whose value is asked for or read from standard input",
    example: "diminuendo credentials set GITLAB_TOKEN",
    arguments: [{ name: "NAME" }],
    options: COMMON,
  },
  {
    name: "credentials remove",
    about: "delete a credential",
    example: "diminuendo credentials remove GITLAB_TOKEN",
    arguments: [{ name: "NAME" }],
    options: COMMON,
  },
  {
    name: "credentials rotate",
    about: "encrypt all stored secrets with the gateway's current key",
    example: "diminuendo credentials rotate --all-tenants",
    options: { "all-tenants": { type: "boolean", about: "those of all tenants, as an operator (default: those of yours)" }, ...COMMON },
  },
  {
    name: "integrations list",
    about: "list the services that can be connected, with their state",
    example: "diminuendo integrations list",
    options: COMMON,
  },
  {
    name: "integrations connect",
    about: "connect a service such as GitHub, or change its connection",
    details:
      "Secrets that you omit stay as they are. The settings are replaced as a whole. docs/guides/integrations.md lists which ones a service has.",
    example: "diminuendo integrations connect github --token-file token",
    arguments: [{ name: "SERVICE" }],
    options: {
      "token-file": { type: "string", value: "FILE", about: "file with the access token of the service" },
      "app-token-file": { type: "string", value: "FILE", about: "file with the app-level token of Slack" },
      "signing-secret-file": { type: "string", value: "FILE", about: "file with the secret that signs the requests of Slack or Linear" },
      "api-url": { type: "string", value: "URL", about: "URL of the service's API, for an installation of your own" },
      agent: { type: "string", value: "TYPE", about: "agent of the sessions that people start at the service" },
      project: { type: "string", value: "ID", about: "project of these sessions" },
      strangers: { type: "string", value: "USER", about: "member with whose permissions others act (default: they are rejected)" },
      label: { type: "string", value: "NAME", about: "label of Linear that gives an issue to the agent" },
      "working-state": { type: "string", value: "NAME", about: "state of an issue in Linear while the agent works" },
      "done-state": { type: "string", value: "NAME", about: "state of an issue in Linear when the agent has answered" },
      ...COMMON,
    },
  },
  {
    name: "integrations disconnect",
    about: "disconnect a service, and delete its token",
    example: "diminuendo integrations disconnect github",
    arguments: [{ name: "SERVICE" }],
    options: COMMON,
  },
  {
    name: "skills list",
    about: "list the skills of the tenant, and whether agents get them",
    example: "diminuendo skills list",
    options: { ...SKILL_SCOPE_OPTIONS, ...COMMON },
  },
  {
    name: "skills add",
    about: "upload the folder of a skill, or a ZIP archive of it",
    example: "diminuendo skills add ./release-notes",
    arguments: [{ name: "PATH" }],
    options: { replace: { type: "string", value: "SKILL", about: "replace the files of this skill" }, ...COMMON },
  },
  {
    name: "skills remove",
    about: "delete a skill",
    example: "diminuendo skills remove release-notes",
    arguments: [SKILL],
    options: COMMON,
  },
  {
    name: "skills enable",
    about: "give a skill to the agents of the tenant, a project or a session",
    example: "diminuendo skills enable release-notes",
    details: "Agents get it when they start the next time. The setting of a session precedes that of its project and of the tenant.",
    arguments: [SKILL],
    options: { ...SKILL_SCOPE_OPTIONS, ...COMMON },
  },
  {
    name: "skills disable",
    about: "take a skill from the agents of the tenant, a project or a session",
    example: "diminuendo skills disable release-notes",
    arguments: [SKILL],
    options: { ...SKILL_SCOPE_OPTIONS, ...COMMON },
  },
  {
    name: "skills reset",
    about: "remove the setting of a project or session, so that the wider one applies",
    example: "diminuendo skills reset release-notes --session 3f2b8c1e-6d4a-4f0b-9a57-2c1d7e8f9a10",
    arguments: [SKILL],
    options: { ...SKILL_SCOPE_OPTIONS, ...COMMON },
  },
  { name: "keys list", about: "list your API keys", example: "diminuendo keys list", options: COMMON },
  {
    name: "keys create",
    about: "create an API key, and print it",
    example: 'diminuendo keys create "Nightly build" --permission session:create --permission session:read --permission session:write',
    arguments: [{ name: "NAME" }],
    options: {
      ...PERMISSION_OPTION,
      address: { type: "string", value: "RANGE", about: "address or range that may use the key; repeat it for several", multiple: true },
      days: { type: "string", value: "COUNT", about: "time until the key expires (default: never)" },
      ...COMMON,
    },
  },
  {
    name: "keys rotate",
    about: "replace the secret of an API key, and print the new key",
    example: "diminuendo keys rotate $ID --overlap 60",
    arguments: [{ name: "ID" }],
    options: { overlap: { type: "string", value: "MINUTES", about: "time for which the old secret still works (default: 0)" }, ...COMMON },
  },
  {
    name: "keys delete",
    about: "delete an API key, which stops working at once",
    example: "diminuendo keys delete $ID",
    arguments: [{ name: "ID" }],
    options: COMMON,
  },
];
