import { GATEWAY_OPTIONS, HELP_OPTION, type Options } from "../arguments.ts";
import type { Command } from "./command.ts";
import { CHAT_OPTIONS, COMMON, DATA_DIR_OPTION, REPOSITORY_OPTION } from "./shared-options.ts";

const START_OPTIONS = {
  port: { type: "string", value: "PORT", about: "port to listen on (default: PORT, or 8080)" },
  ...DATA_DIR_OPTION,
  "agents-file": { type: "string", value: "FILE", about: "agents to offer besides the built-in ones (default: AGENTS_FILE)" },
  ...HELP_OPTION,
} as const satisfies Options;

/** Commands for starting and talking to agents. */
export const EVERYDAY_COMMANDS: readonly Command[] = [
  {
    name: "start",
    about: "run the gateway",
    example: "diminuendo start --port 9000 --data-dir ~/diminuendo",
    details: "docs/reference/variables.md lists all settings, which are environment variables. Options take precedence over them.",
    options: START_OPTIONS,
  },
  { name: "chat", about: "talk to an agent in the terminal", example: "diminuendo chat --agent echo", options: CHAT_OPTIONS },
  {
    name: "run",
    about: "run one turn, and print what the agent answers",
    example: 'diminuendo run "Write a greeting" --approve --json',
    details:
      "Standard output has the agent's text, standard error what it does. Without PROMPT, or with -, the prompt is read from " +
      "standard input. Ctrl-C stops the turn. diminuendo --help lists the exit codes.",
    arguments: [{ name: "PROMPT", isOptional: true }],
    options: {
      session: { type: "string", value: "ID", about: "run the turn in this session (default: create a session)", isSession: true },
      agent: {
        type: "string",
        value: "TYPE",
        about: "agent of the new session, as listed by diminuendo agents (default: that of the gateway)",
      },
      name: { type: "string", value: "NAME", about: "name of the new session" },
      project: { type: "string", value: "ID", about: "project of the new session, whose agent and repository are the defaults" },
      repository: REPOSITORY_OPTION,
      attach: { type: "string", value: "FILE", about: "send this file with the prompt; repeat it for several", multiple: true },
      approve: { type: "boolean", about: "grant all permissions that the agent requests (default: reject them)" },
      ...COMMON,
    },
  },
  {
    name: "login",
    about: "sign in at a gateway with built-in accounts",
    example: "diminuendo login --url https://agents.example.com",
    details:
      "You confirm in a browser, on any device. Commands then use this login, unless they get a token. Only acp needs one, because editors " +
      "start it without you.",
    options: {
      tenant: { type: "string", value: "TENANT", about: "tenant to work in (default: the first one)" },
      url: GATEWAY_OPTIONS.url,
      ...HELP_OPTION,
    },
  },
  {
    name: "logout",
    about: "end the login",
    example: "diminuendo logout",
    options: { url: GATEWAY_OPTIONS.url, ...HELP_OPTION },
  },
  {
    name: "search",
    about: "find sessions, messages, files, skills, automations and settings",
    details:
      "All words have to occur, also as parts of longer ones. For exact words, pass double quotes: '\"exit code 1\"'. Times are UTC.",
    example: "diminuendo search failed deploy --type message --from 7d",
    arguments: [{ name: "WORDS", isRest: true }],
    options: {
      type: {
        type: "string",
        value: "TYPE",
        about: "only results of this kind",
        choices: ["session", "message", "file", "skill", "automation", "setting", "entry"],
      },
      session: { type: "string", value: "ID", about: "only in this session", isSession: true },
      agent: { type: "string", value: "AGENT", about: "only in sessions and automations of this agent" },
      project: { type: "string", value: "ID", about: "only in sessions and automations of this project" },
      user: { type: "string", value: "USER", about: "only what this user wrote or created" },
      from: { type: "string", value: "TIME", about: "earliest time, for example 2030-01-31 or 24h ago as 24h" },
      to: { type: "string", value: "TIME", about: "time before which the results lie" },
      limit: { type: "string", value: "COUNT", about: "maximum number of results (default: 10)" },
      ...COMMON,
    },
  },
  {
    name: "agents check",
    about: "test whether agents can be used",
    details: "Starts the program of an agent, or sends a short request to its model. Without AGENT it tests all of them.",
    example: "diminuendo agents check claude",
    arguments: [{ name: "AGENT", isOptional: true }],
    options: COMMON,
  },
  {
    name: "agents",
    about: "list the agents of the gateway",
    example: "diminuendo agents",
    details: "Prices are credits for a turn, and for 1,000 tokens in and out. Below the list is what an agent lacks, for example a key.",
    options: COMMON,
  },
];
