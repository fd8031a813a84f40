import type { Job } from "#sdk";
import { columns } from "../../../../packages/strings/columns.ts";
import { collect } from "../../../shared/collect.ts";
import { counted } from "../../../shared/counted.ts";
import { command } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { listing, type Result } from "../../output.ts";
import { oneLine, utcMinute } from "../../style.ts";

const DEFAULT_LIMIT = 20;
const MAX_PAGE = 200;
const TEXT_LENGTH = 200;

export const COMMANDS = [
  command({
    name: "jobs list",
    about: "list the jobs that run in the background, newest first",
    example: "diminuendo jobs list --state dead",
    options: {
      state: {
        value: "STATE",
        about: "queued, running, done, failed, dead or cancelled (default: all)",
        choices: ["queued", "running", "done", "failed", "dead", "cancelled"],
      },
      type: { value: "TYPE", about: "type of the jobs, for example webhook.deliver (default: all)" },
      limit: { value: "COUNT", about: "maximum number of jobs (default: 20)", isCount: true },
    },
    async run({ options, rest }) {
      const { limit = DEFAULT_LIMIT, state, type } = options;
      const filter = {
        limit: Math.min(limit, MAX_PAGE),
        ...(state === undefined ? {} : { state }),
        ...(type === undefined ? {} : { type }),
      };
      const found = await collect(rest.jobs.list(filter), limit);
      return listing(found, ["ID", "TYPE", "STATE", "ADDED (UTC)", "DETAILS"], jobRow, "No jobs.");
    },
  }),
  command({
    name: "jobs show",
    about: "show a job",
    example: "diminuendo jobs show $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [jobId], rest }) {
      const { body } = await rest.jobs.read({ jobId });
      return jobResult(body);
    },
  }),
  command({
    name: "jobs cancel",
    about: "cancel a job, which interrupts it if it is running",
    example: "diminuendo jobs cancel $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [jobId], rest }) {
      const { body } = await rest.jobs.cancel({ jobId });
      return jobResult(body);
    },
  }),
  command({
    name: "jobs retry",
    about: "run a job now, or all dead jobs of a type",
    example: "diminuendo jobs retry --type webhook.deliver",
    arguments: [{ name: "ID", isOptional: true }],
    options: { type: { value: "TYPE", about: "run all dead jobs of this type" } },
    async run({ args: [jobId], options, rest }) {
      const { jobs } = rest;
      const { type } = options;
      if ((jobId === "") === (type === undefined))
        throw new UsageError("Give either the ID of a job, or --type for all dead jobs of a type.");
      if (jobId !== "") return jobResult((await jobs.retry({ jobId })).body);
      const { body } = await jobs.retryAll({ body: { type: type ?? "" } });
      return { json: body, note: `${counted(body.count, "job runs", "jobs run")} again.` };
    },
  }),
];

function jobResult(job: Job): Result {
  const { id, type, state, priority, attempts, userId, createdAt, startedAt, endedAt, runAt, message, error } = job;
  const rows: [string, string | undefined][] = [
    ["ID", id],
    ["Type", type],
    ["State", state === "running" ? `running, ${percent(job)}` : state],
    ["Priority", priority],
    ["Attempts", String(attempts)],
    ["User", userId],
    ["Added", createdAt],
    ["Started", startedAt],
    ["Ended", endedAt],
    ["Next attempt", runAt],
    ["Message", message],
    ["Error", error],
  ];
  return { json: job, text: columns(rows.flatMap(([name, value]) => (value === undefined ? [] : [[name, oneLine(value, TEXT_LENGTH)]]))) };
}

function jobRow(job: Job): string[] {
  const { id, type, state, createdAt, message, error } = job;
  const details = state === "running" ? `${percent(job)} ${message ?? ""}` : (error ?? message ?? "");
  return [id, type, state, utcMinute(createdAt), oneLine(details.trim(), TEXT_LENGTH)];
}

function percent({ progress }: Job): string {
  return `${Math.floor(progress * 100)} %`;
}
