import type { Session } from "#sdk";
import { UNSTORED_WARNING } from "../../../../packages/conversation/unstored-warnings.ts";
import { columns } from "../../../../packages/strings/columns.ts";
import { collect } from "../../../shared/collect.ts";
import { moneyText } from "../../../shared/cost-text.ts";
import { localMinute } from "../../../shared/local-time.ts";
import { forkName } from "../../../shared/session-names.ts";
import { lossText, missingFoldersText } from "../../../shared/turn-text.ts";
import { command } from "../../command.ts";
import { isConfirmed } from "../../confirmation.ts";
import { UsageError } from "../../errors.ts";
import { EXIT } from "../../exit-codes.ts";
import { formatHistory } from "../../format/listings.ts";
import { memberNames } from "../../format/member-names.ts";
import { sessionList, sessionTable } from "../../format/session-list.ts";
import { activityReader, statusRows } from "../../format/session-status.ts";
import { settingsTable } from "../../format/settings-table.ts";
import { saveDownload } from "../../local-file.ts";
import { noteMissingSandbox, readSettings, SETTING_OPTIONS } from "../../options/agent-settings.ts";
import { NEW_SESSION_OPTIONS, newSession } from "../../options/new-session.ts";
import { readSource } from "../../options/repository-options.ts";
import { OUTPUT_OPTION, SESSION, SOURCE_OPTIONS } from "../../options/shared-options.ts";
import { printBody, styleOf } from "../../output.ts";
import { harmless, oneLine } from "../../style.ts";

const DEFAULT_LIMIT = 20;
const SHOWN_MESSAGES = 10;
const NAME_LENGTH = 80;
const PATH_LENGTH = 200;

export const COMMANDS = [
  command({
    name: "sessions list",
    about: "list sessions, the most recently used first",
    details:
      "In a pipe, it prints whole IDs and times in UTC. With --json, status is only the state of the agent, so also read failure, " +
      "reviewState and landing.",
    example: "diminuendo sessions list --limit 5",
    options: {
      search: { value: "TEXT", about: "only sessions whose name contains each word of the text" },
      all: { about: "include archived sessions" },
      limit: { value: "COUNT", about: "maximum number of sessions (default: 20)", isCount: true },
    },
    async run({ options, rest }) {
      const { limit = DEFAULT_LIMIT } = options;
      const query = options.search;
      const filter = { limit: Math.min(limit, 100), includeArchived: options.all, ...(query === undefined ? {} : { query }) };
      const found = await collect(rest.sessions.list(filter), limit);
      if (found.length === 0)
        return { json: found, note: query === undefined ? "No sessions. Create one with: diminuendo chat" : "No session found." };
      const all = found.map(await activityReader(rest));
      const { stdout } = process;
      return { json: found, text: stdout.isTTY ? sessionList(all, styleOf(stdout), stdout.columns || undefined) : sessionTable(all) };
    },
  }),
  command({
    name: "sessions create",
    about: "create a session, and print its ID",
    example: "diminuendo sessions create --agent coding-agent --mode auto",
    details: "Send it a prompt with: diminuendo run --session ID",
    options: NEW_SESSION_OPTIONS,
    async run({ options, rest }) {
      const { body: session } = await rest.sessions.create({ body: await newSession(rest, options) });
      return { json: session, text: session.id };
    },
  }),
  command({
    name: "sessions fork",
    about: "copy a session with its conversation and files, and print the new ID",
    example: "diminuendo sessions fork $ID",
    arguments: [SESSION],
    options: {
      name: { value: "NAME", about: "name of the new session (default: Fork of NAME)" },
      seq: { value: "NUMBER", about: "last event to copy, as in sessions export --json (default: the newest)" },
      ...SOURCE_OPTIONS,
    },
    async run({ args: [sessionId], options: { name, seq, source, uncommitted }, rest }) {
      if (seq !== undefined && !/^\d+$/.test(seq)) throw new UsageError("--seq must be a whole number.");
      const body = {
        name: name ?? forkName((await rest.sessions.read({ sessionId })).body.name),
        ...(seq !== undefined && { seq: Number(seq) }),
        ...(await readSource(rest, { source, uncommitted })),
      };
      const { body: session } = await rest.sessions.fork({ sessionId, body });
      const missing = session.missingFolders?.map((path) => oneLine(path, PATH_LENGTH));
      return { json: session, text: session.id, ...(missing && { note: missingFoldersText(missing) }) };
    },
  }),
  command({
    name: "sessions settings",
    about: "show or change the mode, model and options of a session",
    example: "diminuendo sessions settings $ID",
    arguments: [SESSION],
    options: {
      ...SETTING_OPTIONS,
      reset: { about: "first discard all chosen values, and restart the agent without them" },
    },
    async run({ args: [sessionId], options, rest }) {
      const body = { ...readSettings(options).settings, ...(options.reset ? { reset: true } : {}) };
      if ((body.modeId ?? body.options?.["mode"]) !== undefined) {
        await noteMissingSandbox(rest, [{ agentType: (await rest.sessions.read({ sessionId })).body.agentType, settings: body }]);
      }
      const { body: settings } = await (Object.keys(body).length === 0
        ? rest.sessionSettings.read({ sessionId })
        : rest.sessionSettings.update({ sessionId, body }));
      return { json: settings, text: settingsTable(settings) };
    },
  }),
  command({
    name: "sessions show",
    about: "show a session and its latest messages",
    example: "diminuendo sessions show $ID",
    arguments: [SESSION],
    async run({ args: [sessionId], rest }) {
      const { body: session } = await rest.sessions.read({ sessionId });
      const { body: page } = await rest.sessions.messages({ sessionId, limit: SHOWN_MESSAGES });
      const style = styleOf(process.stdout);
      const { inputTokens, outputTokens, cost } = session.usage;
      const people = [session.createdBy, ...(session.members ?? [])];
      const nameOf = await memberNames(rest, people);
      const timeOf = process.stdout.isTTY ? localMinute : String;
      const facts = columns([
        ...statusRows((await activityReader(rest))(session)),
        ["Agent", session.agentType],
        ...sourceRows(session),
        ["Created", `${timeOf(session.createdAt)} by ${nameOf(session.createdBy)}${session.isPersonal ? " (personal)" : ""}`],
        ...(session.visibility === "private"
          ? [
              [
                "Private",
                people
                  .slice(session.excludesCreator ? 1 : 0)
                  .map(nameOf)
                  .join(", "),
              ],
            ]
          : []),
        ["Updated", timeOf(session.updatedAt)],
        ["Usage", `${inputTokens} tokens in, ${outputTokens} out${cost === null ? "" : `, ${moneyText(cost)}`}`],
      ]);
      const text = `${style("bold", oneLine(session.name, NAME_LENGTH))}\n${facts}\n\n${formatHistory(page.items, style, session.cwd)}`;
      return {
        json: { ...session, messages: page.items },
        text,
        ...(page.filesLost && { warning: lossText(page.filesLost) }),
        ...(session.hasUnstoredFiles && { footer: UNSTORED_WARNING }),
      };
    },
  }),
  command({
    name: "sessions export",
    about: "print the conversation, or all events",
    example: "diminuendo sessions export $ID --output conversation.md",
    arguments: [SESSION],
    options: {
      format: {
        value: "FORMAT",
        about: "markdown for the conversation, jsonl for all events (default: markdown)",
        choices: ["markdown", "jsonl"],
      },
      ...OUTPUT_OPTION,
      json: { about: "same as --format jsonl" },
    },
    async run({ args: [sessionId], options, rest }) {
      const format = options.json ? "jsonl" : (options.format ?? "markdown");
      const { body } = await rest.sessions.export({ sessionId, format });
      const file = options.output;
      if (file === undefined) await printBody(body);
      else await saveDownload((body.body ?? []) as AsyncIterable<Uint8Array>, file);
      return {};
    },
  }),
  command({
    name: "sessions archive",
    about: "archive a session: it accepts no turns and is hidden in lists",
    example: "diminuendo sessions archive $ID",
    changesFiles: true,
    arguments: [SESSION],
    options: { undo: { about: "unarchive it" } },
    confirmsDefault: ({ options }) => !options.undo,
    async run({ args: [sessionId], options, rest }) {
      const { sessions } = rest;
      const input = { sessionId };
      const { body } = await (options.undo ? sessions.unarchive(input) : sessions.archive(input));
      return { json: body, note: `${options.undo ? "Unarchived" : "Archived"} ${oneLine(body.name, NAME_LENGTH)}.` };
    },
  }),
  command({
    name: "sessions delete",
    about: "delete a session with its conversation and files",
    example: "diminuendo sessions delete $ID --yes",
    details: "Members can delete the sessions that they have created. Those of others need the permission session:delete.",
    arguments: [SESSION],
    options: { yes: { short: "y", about: "do not ask; required if there is no terminal" } },
    // Without --yes, it asks its own question.
    confirmsDefault: ({ options }) => options.yes,
    async run({ args: [sessionId], options, rest }) {
      const { sessions } = rest;
      const { body } = await sessions.read({ sessionId });
      const question = `Delete ${oneLine(body.name, NAME_LENGTH)}, with its conversation and files?`;
      if (!options.yes && !(await isConfirmed(question))) return { exitCode: EXIT.failed };
      await sessions.delete({ sessionId });
      return { json: { id: sessionId, deleted: true }, note: `Deleted ${oneLine(body.name, NAME_LENGTH)}.` };
    },
  }),
];

function sourceRows({ source }: Session): string[][] {
  if (source === undefined || source === null) return [];
  const { name, ref, branch, state, message } = source;
  return [
    ["Source", harmless(`${name}@${ref} (${state})`)],
    ["Branch", harmless(branch)],
    ...(message ? [["Problem", harmless(message)]] : []),
  ];
}
