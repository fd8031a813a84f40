import { command } from "../../command.ts";
import { readSettings, SETTING_OPTIONS } from "../../options/agent-settings.ts";
import { SESSION } from "../../options/shared-options.ts";
import { harmless } from "../../style.ts";

export const COMMANDS = [
  command({
    name: "sessions clear",
    about: "start a new conversation on the same files",
    example: "diminuendo sessions clear $ID",
    arguments: [SESSION],
    options: {
      agent: { value: "TYPE", about: "agent of the new conversation (default: the current one)" },
      ...SETTING_OPTIONS,
      summary: { value: "TEXT", about: "text that the agent receives in place of the earlier turns" },
    },
    confirmsDefault: true,
    async run({ args: [sessionId], options, rest }) {
      const { agent, summary } = options;
      const wanted = { ...readSettings(options), ...(agent === undefined ? {} : { agentType: agent }), ...(summary ? { summary } : {}) };
      const { body } = await rest.sessionConversations.start({ sessionId, body: wanted });
      return { json: body, note: `Started a new conversation with ${body.agentType}.` };
    },
  }),
  command({
    name: "sessions summarize",
    about: "draft a summary of the current conversation",
    example: "diminuendo sessions summarize $ID",
    arguments: [SESSION],
    async run({ args: [sessionId], rest }) {
      const { body } = await rest.sessionConversations.summarize({ sessionId });
      if (body.summary === undefined) return { json: body, note: "The conversation is empty." };
      const note = `These are excerpts of the latest messages. ${harmless(body.problem?.message ?? "This agent cannot write summaries.")}`;
      return { json: body, text: harmless(body.summary), ...(body.source === "plain" ? { note } : {}) };
    },
  }),
];
