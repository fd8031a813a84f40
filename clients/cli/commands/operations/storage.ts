import { waitForWork } from "#sdk/rest/wait-for-work";
import { sizeText } from "#sdk/view/size-text";
import { columns } from "../../../../packages/strings/columns.ts";
import { diskText, freedLines, kindRows, WORKSPACE_STATES } from "../../../shared/storage-text.ts";
import { command } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { EXIT } from "../../exit-codes.ts";
import { SESSION } from "../../options/shared-options.ts";
import { shortId } from "../../session-reference.ts";
import { oneLine } from "../../style.ts";

const NAME_LENGTH = 40;

export const COMMANDS = [
  command({
    name: "storage show",
    about: "show the disk space in use, and the largest sessions",
    example: "diminuendo storage show",
    async run({ rest }) {
      const usage = await measured(() => rest.storage.read());
      const total = [usage.scope === "own" ? "Total of your sessions" : "Total", sizeText(usage.totalBytes)];
      const rows = usage.sessions.map(({ id, name, totalBytes, state }) => [
        // A prefix finds only the sessions that the caller sees.
        name === null ? id : shortId(id),
        sizeText(totalBytes),
        oneLine(name ?? "(private)", NAME_LENGTH),
        WORKSPACE_STATES[state],
      ]);
      const sessions = rows.length === 0 ? "" : `\n\n${columns([["ID", "SIZE", "NAME", "WORKSPACE"], ...rows])}`;
      return { json: usage, text: columns([...kindRows(usage.bytes), total]) + sessions };
    },
  }),
  command({
    name: "storage free",
    about: "remove the files that can be rebuilt from one idle session, or from all",
    example: "diminuendo storage free --all",
    arguments: [{ ...SESSION, isOptional: true }],
    options: { all: { about: "all your sessions; for administrators, all of the tenant" } },
    async run({ args: [sessionId], options: { all = false }, rest }) {
      if (all === (sessionId !== "")) throw new UsageError("Give either SESSION or --all.");
      const { body } = await rest.storage.free({ body: all ? {} : { sessionId } });
      const hasFailed = body.workspaces.some(({ state }) => state === "failed");
      return { json: body, text: freedLines(body).join("\n"), exitCode: hasFailed ? EXIT.failed : EXIT.done };
    },
  }),
  command({
    name: "storage tenants",
    about: "for operators: show the largest tenants, and the free disk space",
    example: "diminuendo storage tenants",
    async run({ rest }) {
      const overview = await measured(() => rest.storage.overview());
      const rows = overview.tenants.map(({ id, totalBytes }) => [id, sizeText(totalBytes)]);
      return { json: overview, text: `${columns([["TENANT", "SIZE"], ...rows])}\n\n${diskText(overview.disk)}` };
    },
  }),
];

/** Repeats a request until the gateway has measured everything. */
async function measured<Body extends { readonly measuring: boolean }>(read: () => Promise<{ readonly body: Body }>): Promise<Body> {
  const { body } = await read();
  if (!body.measuring) return body;
  if (process.stderr.isTTY) process.stderr.write("Measuring…\n");
  return (await waitForWork(read, ({ measuring }) => !measuring, {})).body;
}
