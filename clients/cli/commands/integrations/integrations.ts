import type { Integration, NewIntegration } from "#sdk";
import { command } from "../../command.ts";
import { readSecretFile } from "../../options/secrets.ts";
import { listing } from "../../output.ts";
import { oneLine } from "../../style.ts";

const TEXT_LENGTH = 120;
/** Options with the path of a secret, and those with a setting, with their fields in the request. */
const SECRETS = [
  ["token-file", "token"],
  ["private-key-file", "privateKey"],
  ["app-token-file", "appToken"],
  ["signing-secret-file", "signingSecret"],
] as const;
const SETTINGS = [
  ["api-url", "url"],
  ["app-id", "appId"],
  ["agent", "agentType"],
  ["project", "projectId"],
  ["strangers", "strangers"],
  ["label", "label"],
  ["working-state", "workingState"],
  ["done-state", "doneState"],
] as const;

export const COMMANDS = [
  command({
    name: "integrations list",
    about: "list the services that can be connected, with their state",
    example: "diminuendo integrations list",
    async run({ rest }) {
      const found = await Array.fromAsync(rest.integrations.list());
      return listing(found, ["SERVICE", "STATE", "ACCOUNT"], integrationRow);
    },
  }),
  command({
    name: "integrations connect",
    about: "connect a service such as GitHub, or change its connection",
    details:
      "Secrets that you omit stay as they are. The settings are replaced as a whole. docs/guides/integrations.md lists which ones a service has.",
    example: "diminuendo integrations connect github --token-file token",
    arguments: [{ name: "SERVICE" }],
    options: {
      "token-file": { value: "FILE", about: "file with the access token of the service" },
      "app-id": { value: "ID", about: "App ID or client ID of a GitHub App, in place of a token" },
      "private-key-file": { value: "FILE", about: "file with the private key of the GitHub App" },
      "app-token-file": { value: "FILE", about: "file with the app-level token of Slack" },
      "signing-secret-file": { value: "FILE", about: "file with the secret that signs the requests of Slack or Linear" },
      "api-url": { value: "URL", about: "URL of the service's API, for an installation of your own" },
      agent: { value: "TYPE", about: "agent of the sessions that people start at the service" },
      project: { value: "ID", about: "project of these sessions" },
      strangers: { value: "USER", about: "member with whose permissions others act (default: they are rejected)" },
      "pull-requests": { about: "push the finished work of these sessions, and open pull requests" },
      label: { value: "NAME", about: "label of Linear that gives an issue to the agent" },
      "working-state": { value: "NAME", about: "state of an issue in Linear while the agent works" },
      "done-state": { value: "NAME", about: "state of an issue in Linear when the work is ready for review" },
    },
    async run({ args: [integration], options, rest }) {
      const request: NewIntegration = options["pull-requests"] ? { pullRequests: true } : {};
      for (const [option, field] of SECRETS) {
        const file = options[option];
        if (file !== undefined) request[field] = readSecretFile(option, file);
      }
      for (const [option, field] of SETTINGS) {
        const value = options[option];
        if (value !== undefined) request[field] = value;
      }
      const { body } = await rest.integrations.write({ integration, body: request });
      return { json: body, note: `Connected ${integration} as ${oneLine(body.account ?? "", TEXT_LENGTH)}.` };
    },
  }),
  command({
    name: "integrations disconnect",
    about: "disconnect a service, and delete its secrets",
    example: "diminuendo integrations disconnect github",
    arguments: [{ name: "SERVICE" }],
    async run({ args: [integration], rest }) {
      await rest.integrations.delete({ integration });
      return { json: { name: integration, connected: false }, note: `Disconnected ${integration}, and deleted its secrets.` };
    },
  }),
];

function integrationRow({ name, connected, account = "", failure }: Integration): string[] {
  const state = failure === undefined ? (connected ? "connected" : "not connected") : `failing: ${failure.message}`;
  return [name, state, account].map((text) => oneLine(text, TEXT_LENGTH));
}
