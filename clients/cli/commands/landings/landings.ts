import type { Landing, NewLanding, RestClient } from "#sdk";
import { collect } from "../../../shared/collect.ts";
import { countTasks, jobLandings, jobsOfPlan, stopJob } from "../../../shared/job-plan.ts";
import { isOpenLanding, latestLandings } from "../../../shared/landing.ts";
import { command } from "../../command.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { EXIT } from "../../exit-codes.ts";
import { TREE_OPTION, withLogin } from "../../options/commit-options.ts";
import { SESSION } from "../../options/shared-options.ts";
import { shortId } from "../../session-reference.ts";
import { harmless } from "../../style.ts";
import { createLanding } from "./create-landing.ts";
import { followLandings, startAndFollow } from "./follow.ts";
import { LANDING_OPTIONS, readLanding, SINGLE_OPTIONS } from "./landing-options.ts";
import { landingResult, landingsResult } from "./report.ts";

const APPROVAL = { ...TREE_OPTION, "no-wait": { about: "do not wait for the result" } } as const;

const JOB = { name: "JOB" } as const;

const LIST = command({
  name: "landings list",
  about: "list the landings, newest first",
  example: "diminuendo landings list --open",
  options: {
    open: { about: "only those that are in progress, waiting or held" },
    job: { value: "NAME", about: "only those of this job" },
    limit: { value: "N", about: "maximum number of landings (default: 50)", isCount: true },
  },
  async run({ options: { open, job, limit = 50 }, rest }) {
    const landings = await collect(rest.landings.list({ open, ...(job !== undefined && { job: await resolveJob(rest, job) }) }), limit);
    const isWholeJob = job !== undefined && !open && landings.length < limit;
    return landingsResult(landings, isWholeJob ? await countTasks(rest, latestLandings(landings).reverse()) : 0);
  },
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
      ...LANDING_OPTIONS,
      ...SINGLE_OPTIONS,
      "confirm-unread": {
        value: "TREE",
        about: "also approve what an earlier landing has left of a repair, as a previous call has shown it",
      },
      ...APPROVAL,
    },
    confirmsDefault: true,
    run({ args, options, rest, gateway }) {
      const { message: commitMessage, title, body, tree, "confirm-unread": confirmUnread } = options;
      const sessionIds = [...new Set(args)];
      if (sessionIds.length > 1 && (commitMessage ?? title ?? body ?? tree ?? confirmUnread) !== undefined)
        throw new UsageError("--message, --title, --body, --tree and --confirm-unread are for a single session.");
      // JSON omits the undefined fields.
      const request = { ...readLanding(options), tree, confirmUnread } as NewLanding;
      const start = (sessionId: string) => withLogin(rest, sessionId, () => createLanding(rest, sessionId, request));
      return startAndFollow({ rest, gateway }, sessionIds, start, !options["no-wait"]);
    },
  }),
  LIST,
  command({
    name: "landings follow",
    about: "follow the tasks of a job until each has ended, is held or waits behind a held one, and print a summary",
    details:
      "Without JOB, it follows all open landings and their jobs. If none is open, it shows the newest landing or its job. It exits like land.",
    example: "diminuendo landings follow refunds",
    arguments: [{ ...JOB, isOptional: true }],
    async run({ args: [job], rest, gateway }) {
      const landings = job === "" ? await currentLandings(rest) : await jobLandings(rest, await resolveJob(rest, job));
      if (landings.length === 0) return landingsResult([]);
      return followLandings({ rest, gateway }, landings, { showsTable: true, planned: await countTasks(rest, landings) });
    },
  }),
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
    details: "If its task is not done, this approves no files. The agent starts or continues the task, and its limits begin again.",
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
    details: "If no person has approved its files, as after a task, nothing is undone. The agent continues from the present files.",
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
    about: "let a waiting or blocked landing try again now, or give any landing the repository's present commands",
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
    name: "landings retry-all",
    about: "let all tasks of a job continue that are held as blocked, for example after the restore of a backup",
    details: "It approves no files, and the tasks keep their order. It exits like land.",
    example: "diminuendo landings retry-all refunds",
    arguments: [JOB],
    options: { "no-wait": APPROVAL["no-wait"] },
    confirmsDefault: true,
    async run({ args: [name], options, rest, gateway }) {
      const landings = await jobLandings(rest, await resolveJob(rest, name));
      const blocked = landings.flatMap(({ sessionId, reason }) => (reason === "blocked" ? sessionId : []));
      if (blocked.length === 0) throw new CommandError("No task of the job is held as blocked.");
      const retry = async (id: string) => rest.landings.retry(await latest(rest, id));
      return startAndFollow({ rest, gateway }, blocked, retry, !options["no-wait"]);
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
  command({
    name: "landings stop-all",
    about: "stop all tasks of a job; what has landed stays",
    details: "It exits with 5 if a merge was sent already, and its result is not known yet.",
    example: "diminuendo landings stop-all refunds",
    arguments: [JOB],
    async run({ args: [name], rest }) {
      const job = await resolveJob(rest, name);
      await stopJob(rest, job);
      const landings = await jobLandings(rest, job);
      const result = landingsResult(landings, await countTasks(rest, landings));
      return { ...result, exitCode: landings.some(isOpenLanding) ? EXIT.unfinished : EXIT.done };
    },
  }),
  {
    ...LIST,
    name: "landings",
    about: "list the landings; see also landings follow, show, approve, review, reject, retry and stop",
    example: "diminuendo landings",
  },
];

function stopNote({ sessionId, state, message, discardId }: Landing): string {
  const restore = discardId && `Restore the repair with: diminuendo sessions undo-discard ${shortId(sessionId)} ${discardId}`;
  return ["The landing has ended without a merge.", state === "stopped" && harmless(message ?? ""), restore].filter(Boolean).join("\n");
}

/** Returns the name of a job. @param name that name, or the name of its plan if only one of the latest jobs has it */
async function resolveJob(rest: RestClient, name: string): Promise<string> {
  if ((await collect(rest.landings.list({ job: name, limit: 1 }), 1)).length > 0) return name;
  const known = [...new Set((await collect(rest.landings.list({ limit: 100 }), 100)).flatMap((each) => each.job ?? []))];
  const [job, ...others] = jobsOfPlan(known, name);
  if (job !== undefined && others.length === 0) return job;
  throw new CommandError(`No job is named "${name}".${known.length === 0 ? "" : ` The latest ones are:\n  ${known.join("\n  ")}`}`);
}

/** Returns the open landings, or else the newest one, each with the others of its job. */
async function currentLandings(rest: RestClient): Promise<Landing[]> {
  const open = (await Array.fromAsync(rest.landings.list({ open: true, limit: 100 }))).reverse();
  const leads = open.length > 0 ? open : await collect(rest.landings.list({ limit: 1 }), 1);
  const jobs = await Promise.all([...new Set(leads.flatMap(({ job }) => job ?? []))].map((job) => jobLandings(rest, job)));
  return [...jobs.flat(), ...leads.filter(({ job }) => job === undefined)].sort((a, b) => a.createdAt.localeCompare(b.createdAt));
}

async function latest(rest: RestClient, sessionId: string): Promise<{ sessionId: string; landingId: string }> {
  const [found] = (await rest.landings.list({ sessionId, limit: 1 })).body.items;
  if (found === undefined) throw new CommandError(`The session has no landing. Start one with: diminuendo land ${shortId(sessionId)}`);
  return { sessionId, landingId: found.id };
}
