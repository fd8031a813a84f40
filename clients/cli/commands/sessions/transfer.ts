import { createHash } from "node:crypto";
import { access, constants, stat } from "node:fs/promises";
import { dirname } from "node:path";
import type { Export, Import, RestClient, TransferProblem, UploadedFile, WaitOptions } from "#sdk";
import { GatewayError } from "#sdk/shared/errors";
import { sizeText } from "#sdk/view/size-text";
import { positionOf, summaryOf } from "#sdk/view/transfer-text";
import { wrapLines, wrapMessage } from "../../../../packages/strings/wrap-text.ts";
import { command } from "../../command.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { EXIT } from "../../exit-codes.ts";
import { errorText } from "../../failure.ts";
import { follow } from "../../gateway/follow.ts";
import { localFile, saveDownload, showProgress, uploadLocalFile } from "../../local-file.ts";
import { VISIBILITY_OPTION } from "../../options/new-session.ts";
import { type Result, styleOf } from "../../output.ts";
import { harmless } from "../../style.ts";
import { withImportFile } from "./log-archive.ts";

const PAGE = { limit: 200 };

export const COMMANDS = [
  command({
    name: "export",
    about: "write the tenant, or sessions, to a ZIP archive",
    details:
      "The archive has sessions with their files, repositories, projects, uploads, skills, automations, settings, roles and rooms, but no credentials. " +
      "The exit code is 1 if something was left out because of an error.",
    example: "diminuendo export tenant.zip",
    arguments: [{ name: "FILE" }],
    options: {
      sessions: { about: "export only the sessions" },
      session: { value: "ID", about: "export only this session", isSession: true },
    },
    async run({ args: [path], options, rest }) {
      const sessionId = options.session;
      if (sessionId !== undefined && options.sessions) throw new UsageError("Use either --session or --sessions.");
      await checkWritable(path);
      const what = options.sessions ? "sessions" : "tenant";
      const { body } = await rest.exports.create({ body: sessionId === undefined ? { what } : { what: "session", sessionId } });
      const ended = await followJob<Export>(rest, body.id, (waiting) => rest.exports.wait({ exportId: body.id }, waiting));
      if (ended === null) return { exitCode: EXIT.interrupted };
      const { file } = ended;
      if (file !== undefined) {
        await download(rest, file, path);
        await discard(rest, file);
      }
      const saved = file === undefined ? [] : [`Saved ${path} (${sizeText(file.size)}).`];
      return transferResult(ended, rest.exports.problems({ exportId: ended.id, ...PAGE }), saved);
    },
  }),
  command({
    name: "import",
    about: "add an archive, or your history of Claude Code, Codex, ChatGPT or Claude",
    details:
      "It adds what the tenant lacks and replaces nothing, so it can be repeated. FILE is an archive, conversations.json, a log, " +
      "or a folder such as ~/.claude or ~/.codex, of which only the logs are uploaded. " +
      "The exit code is 1 if something was left out because of an error.",
    example: "diminuendo import tenant.zip --dry-run",
    arguments: [{ name: "FILE" }],
    options: {
      "dry-run": { about: "name each bad entry, and change nothing" },
      copy: { about: "import sessions again that the tenant has already" },
      agent: {
        value: "TYPE",
        about: "agent that continues conversations of other products (default: the one that wrote a log, else that of the gateway)",
      },
      visibility: { ...VISIBILITY_OPTION, about: "who can see the sessions (default: private, unless FILE is an archive of a gateway)" },
    },
    async run({ args: [path], options, rest }) {
      const file = await withImportFile(path, async (packed) => {
        const local = await localFile(packed);
        if (local === null) throw new CommandError(`There is no file ${path}. Give an archive, conversations.json, or a folder of logs.`);
        return uploadLocalFile(rest, local, { purpose: "import" });
      });
      const { agent: agentType, visibility } = options;
      const settings = {
        dryRun: options["dry-run"],
        copyExisting: options.copy,
        ...(agentType === undefined ? {} : { agentType }),
        ...(visibility && { visibility }),
      };
      const { body } = await rest.imports.create({ body: { fileId: file.id, ...settings } }).catch(async (error: unknown) => {
        await discard(rest, file);
        throw error;
      });
      const ended = await followJob<Import>(rest, body.id, (waiting) => rest.imports.wait({ importId: body.id }, waiting));
      await discard(rest, file);
      if (ended === null) return { exitCode: EXIT.interrupted };
      return transferResult(ended, rest.imports.problems({ importId: ended.id, ...PAGE }), nextSteps(ended));
    },
  }),
];

/** Shows the progress of a job until it has ended. Ctrl-C cancels it, and the result is null. */
async function followJob<View extends Export | Import>(
  rest: RestClient,
  jobId: string,
  wait: (options: WaitOptions<View>) => Promise<{ readonly body: View }>,
): Promise<View | null> {
  const interrupted = new AbortController();
  const interrupt = () => interrupted.abort();
  process.once("SIGINT", interrupt);
  try {
    return await follow<View>((options) => wait({ ...options, signal: interrupted.signal }), { progressOf });
  } catch (error) {
    if (interrupted.signal.aborted) return await cancel(rest, jobId);
    throw error;
  } finally {
    process.off("SIGINT", interrupt);
  }
}

function progressOf({ error, message, progress }: Export | Import): string {
  const state = error === undefined ? (message ?? "Waiting") : `Waiting for another attempt: ${error}`;
  return `${String(Math.floor(progress * 100)).padStart(3)}%  ${harmless(state)}`;
}

async function cancel(rest: RestClient, jobId: string): Promise<null> {
  const outcome = await rest.jobs.cancel({ jobId }).then(
    () => "Cancelled.",
    (error: unknown) => `The job ${jobId} was not cancelled: ${errorText(error)}`,
  );
  process.stderr.write(`${outcome}\n`);
  return null;
}

/** Fails before the gateway does any work. @throws CommandError */
async function checkWritable(path: string): Promise<void> {
  if ((await stat(path).catch(() => null))?.isDirectory()) throw new CommandError(`${path} is a folder. Give the name of a file.`);
  await access(dirname(path), constants.W_OK).catch(() => {
    throw new CommandError(`The folder ${dirname(path)} does not exist, or cannot be written to.`);
  });
}

/** Writes an archive to a file, if it arrives with its hash. */
async function download(rest: RestClient, { id: fileId, size, hash }: UploadedFile, path: string): Promise<void> {
  const { body: response } = await rest.files.content({ fileId });
  async function* verified() {
    const digest = createHash("sha256");
    let received = 0;
    for await (const piece of (response.body ?? []) as AsyncIterable<Uint8Array>) {
      digest.update(piece);
      received += piece.length;
      showProgress(`${String(Math.floor((100 * received) / size)).padStart(3)}%  Downloading ${sizeText(size)}`);
      yield piece;
    }
    if (digest.digest("hex") !== hash) throw new CommandError(`The download is damaged. Retry it with: diminuendo uploads get ${fileId}`);
  }
  await saveDownload(verified(), path, 0o600).finally(() => showProgress(""));
}

/** Removes an archive from the gateway. It expires if that is not possible. */
async function discard(rest: RestClient, { id: fileId }: UploadedFile): Promise<void> {
  await rest.files.delete({ fileId, permanent: true }).catch((error: unknown) => {
    if (error instanceof GatewayError && error.code === "FORBIDDEN") return;
    process.stderr.write(`The gateway keeps its copy of the file until it expires: ${errorText(error)}\n`);
  });
}

async function transferResult(ended: Export | Import, pages: AsyncIterable<TransferProblem>, notes: readonly string[]): Promise<Result> {
  const problems = await Array.fromAsync(pages);
  const { state, report, error = "The job was cancelled." } = ended;
  const result = { json: { ...ended, problems }, exitCode: state === "done" && report?.errors === 0 ? EXIT.done : EXIT.failed };
  const style = styleOf(process.stdout);
  const lines = problems.map((problem) => {
    const severity = style(problem.severity === "error" ? "red" : "yellow", problem.severity);
    return wrapMessage(`${severity} ${harmless(`${positionOf(problem)}: ${problem.message}`)}`, process.stdout.columns);
  });
  if (report === undefined) return { ...result, ...(lines.length === 0 ? {} : { text: lines.join("\n") }), footer: harmless(error) };
  const unlisted = report.errors + report.warnings - problems.length;
  if (unlisted > 0) lines.push(`${unlisted} further problems are not listed.`);
  const hash = report.contentHash === undefined ? [] : [`Content hash: ${report.contentHash}`];
  const summary = summaryOf(ended).map((text) => wrapLines(text, process.stdout.columns));
  return { ...result, text: [...lines, ...[...summary, ...hash, ...notes].map((text) => harmless(text))].join("\n") };
}

/** Returns what an import leaves to its caller. */
function nextSteps({ report }: Import): string[] {
  const { suggestedInvitations: people = [], missingCredentials: names = [] } = report ?? {};
  const listed = (title: string, items: readonly string[]) => (items.length === 0 ? [] : ["", title, ...items.map((item) => `  ${item}`)]);
  const members = people.map(({ userId, email = userId, role }) => `${email.replace(/\s/g, " ")} (${role})`);
  return [
    ...listed("These people are not members here. Invite them with: diminuendo invitations create", members),
    ...listed("These credentials are missing here. Enter them with: diminuendo credentials set NAME", names),
  ];
}
