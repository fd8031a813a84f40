import type { ChangedFilePage, SessionPullRequest } from "#sdk";
import { UsageError } from "../arguments.ts";
import { CommandError, command } from "../command.ts";
import { columns } from "../output.ts";
import { COMMON, SESSION } from "../shared-options.ts";
import { harmless, oneLine } from "../style.ts";

const LINE_LENGTH = 300;
const PUSH_OPTIONS = {
  commit: { type: "string", value: "HASH", about: "commit to push (default: HEAD)" },
  replaces: { type: "string", value: "HASH", about: "replace the branch if it is at this commit, although commits are lost" },
} as const;

export const COMMANDS = [
  command({
    name: "sessions push",
    about: "push the latest commit of a session to its branch at the server",
    example: "diminuendo sessions push $ID",
    arguments: [SESSION],
    options: { ...PUSH_OPTIONS, ...COMMON },
    async run({ args: [sessionId], options, rest }) {
      const { push, ...warning } = await pushOf(sessionId, options, () => rest.sessionChanges.list({ sessionId, limit: 1 }));
      const { body: receipt } = await rest.sessionPullRequests.push({ sessionId, body: push });
      return { json: receipt, note: `Pushed ${receipt.commit} to ${harmless(receipt.branch)}.`, ...warning };
    },
  }),
  command({
    name: "sessions pull-request",
    about: "show the pull request of a session, or push and create or update it",
    example: 'diminuendo sessions pull-request $ID --title "Fix the login"',
    details: "With --title it pushes, and creates or updates the pull request. Without options it shows the pull request and its checks.",
    arguments: [SESSION],
    options: {
      title: { type: "string", value: "TEXT", about: "title of the pull request" },
      body: { type: "string", value: "TEXT", about: "description in Markdown" },
      base: { type: "string", value: "BRANCH", about: "branch that the changes are for (default: the one that the session began from)" },
      draft: { type: "boolean", about: "mark it as not ready for review" },
      ready: { type: "boolean", about: "mark it as ready for review" },
      ...PUSH_OPTIONS,
      ...COMMON,
    },
    async run({ args: [sessionId], options, rest }) {
      const { title, body, base, draft, ready, commit, replaces } = options;
      if (draft && ready) throw new UsageError("Use either --draft or --ready.");
      if (title === undefined) {
        if (draft || ready || (body ?? base ?? commit ?? replaces) !== undefined) throw new UsageError("--title is missing.");
        const { body: current } = await rest.sessionPullRequests.read({ sessionId });
        return { json: current, text: summary(current) };
      }
      const { push, ...warning } = await pushOf(sessionId, options, () => rest.sessionChanges.list({ sessionId, limit: 1 }));
      const fields = {
        ...(body === undefined ? {} : { body }),
        ...(base === undefined ? {} : { base }),
        ...(draft || ready ? { draft: !ready } : {}),
      };
      const { body: proposed } = await rest.sessionPullRequests.propose({ sessionId, body: { ...push, title, ...fields } });
      return { json: proposed, text: summary(proposed), ...warning };
    },
  }),
];

async function pushOf(
  sessionId: string,
  { commit, replaces }: { readonly commit?: string | undefined; readonly replaces?: string | undefined },
  readChanges: () => PromiseLike<{ readonly body: ChangedFilePage }>,
): Promise<{ push: { commit: string; replaces?: string }; warning?: string }> {
  const lease = replaces === undefined ? {} : { replaces };
  if (commit !== undefined) return { push: { commit, ...lease } };
  const { head, commits, hasUncommitted } = (await readChanges()).body;
  const advice = `Commit them with: diminuendo sessions commit ${sessionId} --message TEXT`;
  if (head === null || (commits.length === 0 && hasUncommitted)) throw new CommandError(`The changes are not committed. ${advice}`);
  return { push: { commit: head, ...lease }, ...(hasUncommitted ? { warning: `Uncommitted changes were not pushed. ${advice}` } : {}) };
}

function summary({ number, url, title, state, draft, head, base, checks }: SessionPullRequest): string {
  const lines = [url, `#${number} ${title}`, `${draft && state === "open" ? "draft" : state}: ${head} into ${base}`];
  const rows = checks.map((check) => [check.state, oneLine(check.name, LINE_LENGTH), harmless(check.url ?? "")]);
  return [...lines.map((line) => harmless(line)), ...(rows.length === 0 ? [] : ["", columns(rows)])].join("\n");
}
