import type { NewSession } from "#sdk";
import { sessionChoice } from "../../../shared/sandbox-notes.ts";
import { branchHintOf } from "../../../shared/session-names.ts";
import type { Options } from "../../arguments.ts";
import { command } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { ATTACH_OPTION, uploadAttachments } from "../../local-file.ts";
import { noteMissingSandbox, readSettings } from "../../options/agent-settings.ts";
import { NEW_SESSION_OPTIONS, newSession } from "../../options/new-session.ts";
import { withCurrentSource } from "../../options/repository-options.ts";
import { DETACH_OPTION } from "../../options/shared-options.ts";
import { CONTINUE_OPTION, latestSession, sessionOptionOf, shortId } from "../../session-reference.ts";
import { harmless } from "../../style.ts";
import { isGiven, readLanding, TASK_OPTIONS } from "../landings/landing-options.ts";
import { PROMPT_HELP, readPrompt, STDIN_OPTION } from "./piped-input.ts";

/** Time without a connection after which the command gives up, in ms. */
const RECONNECT_TIMEOUT_MS = 60_000;

/** Options that do not apply with `--land`, with the reasons. */
const WITHOUT_LAND = {
  approve: "Use --permissions allow.",
  wait: "A task always waits at a usage limit.",
  attach: "A task has only its prompt.",
  uncommitted: "A task begins from the newest commit of its base.",
} as const;

const RUN_OPTIONS = {
  session: { value: "ID", about: "run the turn in this session (default: create a session)", isSession: true },
  ...CONTINUE_OPTION,
  ...NEW_SESSION_OPTIONS,
  ...ATTACH_OPTION,
  ...STDIN_OPTION,
  approve: { about: "grant all permissions that the agent requests (default: reject them)" },
  wait: { about: "at a usage limit, wait for its reset and continue (default: fail)" },
  detach: { ...DETACH_OPTION.detach, about: "print the session's ID and exit; requests of the agent wait for sessions answer" },
  land: { about: "review, test and merge the work without a person; the options from --after to --skip-signing require it" },
  ...TASK_OPTIONS,
} as const satisfies Options;

export const COMMANDS = [
  command({
    name: "run",
    about: "run one turn, and print what the agent answers",
    example: 'diminuendo run "Write a greeting" --approve --json',
    details:
      `Standard output has the agent's text, standard error what it does. ${PROMPT_HELP} ` +
      "In a cluster, --json has hasUnstoredFiles if files are only on one disk. Ctrl-C stops the turn. " +
      "With --land, it follows the landing instead, and exits like land. " +
      "diminuendo --help --all lists the exit codes.",
    arguments: [{ name: "PROMPT", isOptional: true }],
    options: RUN_OPTIONS,
    /** Runs a turn. The agent's text goes to standard output as it arrives, everything else to standard error. */
    async run({ args: [given], options, rest, gateway, withSocket }) {
      checkLandOptions(options);
      const landing = readLanding(options);
      const chosenBy = sessionOptionOf(options);
      if (chosenBy !== null && [options.agent, options.name, options.project, options.repository].some((value) => value !== undefined)) {
        throw new UsageError(`--agent, --name, --project and --repository apply only to new sessions. Omit them with ${chosenBy}.`);
      }
      if (chosenBy !== null && (options.source !== undefined || options.uncommitted)) {
        throw new UsageError(`--source and --uncommitted apply only to new sessions. Omit them with ${chosenBy}.`);
      }
      if (chosenBy !== null && options.visibility !== undefined) {
        throw new UsageError("--visibility applies only to new sessions. Use: diminuendo sessions access");
      }
      const { settings } = readSettings(options);
      if (chosenBy !== null && options["mcp-config"] !== undefined) {
        throw new UsageError("--mcp-config applies only to new sessions. Use: diminuendo mcp add");
      }
      if (options.detach && options.approve)
        throw new UsageError("--approve cannot answer after --detach. Choose a --mode that asks less.");
      const { text, file } = await readPrompt(given, options);
      const sessionId = options.continue ? await latestSession(rest) : options.session;
      const describeSession = async (): Promise<NewSession> => {
        const values = await withCurrentSource(rest, options);
        const needsHint = values.name === undefined && (values.source ?? values.repository) !== undefined;
        return { ...(await newSession(rest, values)), ...(needsHint && branchHintOf(given === "" || given === "-" ? text : given)) };
      };
      if (options.land) {
        if (file !== undefined) throw new UsageError("The piped input does not fit into the prompt, and a task has no attachments.");
        if (sessionId !== undefined && settings !== undefined) await rest.sessionSettings.update({ sessionId, body: settings });
        const target = sessionId ?? (await describeSession());
        const { runTask } = await import("../landings/run-task.ts");
        return runTask({ rest, gateway }, target, { ...landing, task: text }, options.detach);
      }
      const [{ ScriptedTurn }, { unreachableFor }] = await Promise.all([
        import("./scripted-turn.ts"),
        import("../../gateway/connection.ts"),
      ]);
      return withSocket(async (client) => {
        const attachments = await uploadAttachments(rest, options.attach, file);
        if (sessionId !== undefined && settings !== undefined) await rest.sessionSettings.update({ sessionId, body: settings });
        const session = await client.join(sessionId ?? (await client.createSession(await describeSession())).session.id);
        const choice = sessionChoice(session.snapshot.session.agentType, session.snapshot.settings, settings);
        await noteMissingSandbox(rest, [choice], options.approve);
        const attached = attachments.length === 0 ? {} : { attachments };
        if (options.detach) {
          const body = { text, ...attached, whenBusy: "queue", whenLimited: options.wait ? "wait" : "fail" } as const;
          const { turnId } = (await rest.sessions.runTurn({ sessionId: session.id, body })).body;
          const footer = `Wait for it with: diminuendo sessions wait ${shortId(session.id)}`;
          return { json: { sessionId: session.id, turnId }, text: session.id, footer };
        }
        const turn = new ScriptedTurn(client, session, { isJson: options.json, approves: options.approve, waits: options.wait });
        const exitCode = await Promise.race([
          turn.play(text, attached),
          unreachableFor(client, RECONNECT_TIMEOUT_MS, (text) => turn.report(text)),
        ]);
        // A failed clone is the error of the turn. One that only lacks something would go unnoticed.
        const isCloned = session.snapshot.session.source !== undefined && sessionId === undefined;
        const source = isCloned ? (await rest.sessions.read({ sessionId: session.id })).body.source : undefined;
        return { exitCode, ...(source?.state === "ready" && source.message !== undefined && { warning: harmless(source.message) }) };
      });
    },
  }),
];

/** @throws UsageError for an option that requires `--land`, or does not apply with it */
function checkLandOptions(options: Readonly<Record<string, unknown>>): void {
  const name = Object.keys(options.land ? WITHOUT_LAND : TASK_OPTIONS).find((each) => isGiven(options[each]));
  if (name === undefined) return;
  const reason = WITHOUT_LAND[name as keyof typeof WITHOUT_LAND];
  throw new UsageError(options.land ? `--${name} does not apply with --land. ${reason}` : `--${name} requires --land.`);
}
