import type { Landing, NewLanding, RestClient } from "#sdk";
import { collect } from "../../../shared/collect.ts";
import { command } from "../../command.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { EXIT } from "../../exit-codes.ts";
import { SKIP_OPTIONS, skippedSteps, TREE_OPTION, withLogin } from "../../options/commit-options.ts";
import { SESSION } from "../../options/shared-options.ts";
import { shortId } from "../../session-reference.ts";
import { harmless } from "../../style.ts";
import { createLanding } from "./create-landing.ts";
import { startAndFollow } from "./follow.ts";
import { landingResult, landingsResult } from "./report.ts";

const APPROVAL = { ...TREE_OPTION, "no-wait": { about: "do not wait for the result" } } as const;

const REVIEWER = { value: "AGENT", about: "agent that reads the new code of repairs for you (default: the repository's)" } as const;

const LIST = command({
  name: "landings list",
  about: "list the landings, newest first",
  example: "diminuendo landings list --open",
  options: {
    open: { about: "only those that are in progress, waiting or held" },
    limit: { value: "N", about: "maximum number of landings (default: 50)", isCount: true },
  },
  run: async ({ options: { open, limit = 50 }, rest }) => landingsResult(await collect(rest.landings.list({ open }), limit)),
});

export const COMMANDS = [
  command({
    name: "land",
    about: "approve the work of sessions, which the gateway then tests, repairs and merges",
    details:
      "It exits with 0 if all have landed or are ready, with 5 if one is held or stopped, and with 1 if one cannot start. The others " +
      "start all the same. With --no-wait, 0 means that all have started. It follows a waiting landing until that continues. Ctrl-C ends only the wait.",
    example: "diminuendo land $ID --rounds 2",
    arguments: [{ ...SESSION, isRest: true }],
    options: {
      way: {
        value: "WAY",
        about: "folder, remote or pull-request (default: depends on the repository)",
        choices: ["folder", "remote", "pull-request", "pull_request"],
      },
      rounds: { value: "N", about: "maximum number of repairs for each session; may be 0 (default: 3)" },
      "max-cost": { value: "CREDITS", about: "credits that the repairs of each session and their reviews may cost" },
      reviewer: REVIEWER,
      permissions: {
        value: "ANSWER",
        about:
          "routine, ask, allow or reject, during repairs (default: routine, which allows edits, reading git, and the repository's commands)",
        choices: ["routine", "ask", "allow", "reject"],
      },
      message: { short: "m", value: "TEXT", about: "message of the commit (default: the agent's, or the session's name)" },
      title: { value: "TEXT", about: "title of the pull request" },
      body: { value: "TEXT", about: "description of the pull request in Markdown" },
      "stop-before-merge": { about: "leave the pull request open once its checks have passed" },
      "allow-no-checks": { about: "merge a pull request without checks, if the test command passes" },
      bot: { multiple: true, value: "NAME", about: "also send this account's comments to the agent; can be repeated" },
      "confirm-unread": {
        value: "TREE",
        about: "also approve what an earlier landing has left of a repair, as a previous call has shown it",
      },
      ...SKIP_OPTIONS,
      ...APPROVAL,
    },
    confirmsDefault: true,
    run({ args, options, rest, gateway }) {
      const { way, rounds, "max-cost": maxCost, permissions, message: commitMessage, title, body, tree, bot } = options;
      const confirmUnread = options["confirm-unread"];
      const sessionIds = [...new Set(args)];
      if (sessionIds.length > 1 && (commitMessage ?? title ?? body ?? tree ?? confirmUnread) !== undefined)
        throw new UsageError("--message, --title, --body, --tree and --confirm-unread are for a single session.");
      if (!/^\d+$/.test(rounds ?? "0")) throw new UsageError("--rounds must be 0 or a positive integer.");
      // JSON omits the undefined fields.
      const request = {
        ...{ way: way?.replace("-", "_"), maxCost, permissions, commitMessage, title, body, tree, confirmUnread, ...skippedSteps(options) },
        ...(rounds !== undefined && { maxRounds: Number(rounds) }),
        ...(bot.length > 0 && { bots: bot }),
        reviewer: options.reviewer,
        stopBeforeMerge: options["stop-before-merge"],
        allowNoChecks: options["allow-no-checks"],
      } as NewLanding;
      const start = (sessionId: string) => withLogin(rest, sessionId, () => createLanding(rest, sessionId, request));
      return startAndFollow({ rest, gateway }, sessionIds, start, !options["no-wait"]);
    },
  }),
  LIST,
  command({
    name: "landings show",
    about: "show the steps of a session's landing, the output of failed tests, and the changes since the approval",
    example: "diminuendo landings show $ID",
    arguments: [SESSION],
    run: async ({ args: [sessionId], rest }) => landingResult(rest, (await rest.landings.read(await latest(rest, sessionId))).body),
  }),
  command({
    name: "landings approve",
    about: "approve the present files of a held landing, and continue it",
    example: "diminuendo landings approve $ID",
    arguments: [SESSION],
    options: APPROVAL,
    confirmsDefault: true,
    run({ args, options: { tree, "no-wait": detaches }, rest, gateway }) {
      const approve = async (id: string) =>
        rest.landings.approve({ ...(await latest(rest, id)), body: tree === undefined ? {} : { tree } });
      return startAndFollow({ rest, gateway }, args, approve, !detaches);
    },
  }),
  command({
    name: "landings reject",
    about: "undo the repair of a held landing, and let the agent try again with a comment",
    example: 'diminuendo landings reject $ID "Keep the new limit, and update the test"',
    arguments: [SESSION, { name: "COMMENT" }],
    options: { "no-wait": APPROVAL["no-wait"] },
    confirmsDefault: true,
    run({ args: [sessionId, comment], options, rest, gateway }) {
      const reject = async (id: string) => rest.landings.reject({ ...(await latest(rest, id)), body: { comment } });
      return startAndFollow({ rest, gateway }, [sessionId], reject, !options["no-wait"]);
    },
  }),
  command({
    name: "landings review",
    about: "let a reviewer read the new code of a held landing, which lands if it finds nothing",
    example: "diminuendo landings review $ID --reviewer codex",
    arguments: [SESSION],
    options: {
      reviewer: { value: "AGENT", about: "agent that reads it (default: the landing's, the repository's, or another one than the author)" },
      "no-wait": APPROVAL["no-wait"],
    },
    confirmsDefault: true,
    run({ args, options: { reviewer, "no-wait": detaches }, rest, gateway }) {
      const review = async (id: string) =>
        rest.landings.review({ ...(await latest(rest, id)), body: reviewer === undefined ? {} : { reviewer } });
      return startAndFollow({ rest, gateway }, args, review, !detaches);
    },
  }),
  command({
    name: "landings retry",
    about: "let a waiting landing run its tests and those of the base again now",
    example: "diminuendo landings retry $ID",
    arguments: [SESSION],
    options: { "no-wait": APPROVAL["no-wait"] },
    confirmsDefault: true,
    run({ args, options, rest, gateway }) {
      const retry = async (id: string) => rest.landings.retry(await latest(rest, id));
      return startAndFollow({ rest, gateway }, args, retry, !options["no-wait"]);
    },
  }),
  command({
    name: "landings stop",
    about: "stop the landing of a session, and undo a held repair that nobody has read",
    details: "It exits with 1 if the work has landed already, and with 5 if the merge was sent and its result is not known yet.",
    example: "diminuendo landings stop $ID",
    arguments: [SESSION],
    async run({ args: [sessionId], rest }) {
      const { body: json } = await rest.landings.stop(await latest(rest, sessionId));
      if (json.state === "landed") return { json, warning: "The work has landed already.", exitCode: EXIT.failed };
      if (json.state !== "merging") return { json, note: stopNote(json) };
      const warning = `The merge was sent already, and may succeed. See the result with: diminuendo landings show ${shortId(sessionId)}`;
      return { json, warning, exitCode: EXIT.unfinished };
    },
  }),
  {
    ...LIST,
    name: "landings",
    about: "list the landings; see also landings show, approve, review, reject, retry and stop",
    example: "diminuendo landings",
  },
];

function stopNote({ sessionId, state, message, discardId }: Landing): string {
  const restore = discardId && `Restore the repair with: diminuendo sessions undo-discard ${shortId(sessionId)} ${discardId}`;
  return ["The landing has ended without a merge.", state === "stopped" && harmless(message ?? ""), restore].filter(Boolean).join("\n");
}

async function latest(rest: RestClient, sessionId: string): Promise<{ sessionId: string; landingId: string }> {
  const [found] = (await rest.landings.list({ sessionId, limit: 1 })).body.items;
  if (found === undefined) throw new CommandError(`The session has no landing. Start one with: diminuendo land ${shortId(sessionId)}`);
  return { sessionId, landingId: found.id };
}
