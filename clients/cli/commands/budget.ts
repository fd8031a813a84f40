import type { Budget, SpendingLimits } from "../../typescript/src/index.ts";
import { UsageError } from "../arguments.ts";
import type { CommandLine } from "../command-line.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { columns, print, printJson } from "../output.ts";
import { oneLine } from "../style.ts";
import { restClient } from "./rest-client.ts";

const NAME_LENGTH = 60;

export async function budget(line: CommandLine): Promise<ExitCode> {
  const { body } = await restClient(line).billing.readBudget();
  if (line.has("json")) printJson(body);
  else print(columns([["FOR", "DAY", "SOFT", "MONTH", "SOFT"], ...rowsOf(body)], process.stdout.columns));
  return EXIT.done;
}

function rowsOf({ tenant, eachMember, members = {} }: Budget): string[][] {
  const row = (name: string, { day, month }: SpendingLimits = {}) => [
    name,
    ...[day?.hard, day?.soft, month?.hard, month?.soft].map((amount) => amount ?? "-"),
  ];
  const own = Object.entries(members).map(([userId, limits]) => row(oneLine(userId, NAME_LENGTH), limits));
  return [row("the tenant", tenant), row("each member", eachMember), ...own];
}

export async function limit(line: CommandLine): Promise<ExitCode> {
  const [member, isForEach] = [line.text("member"), line.has("each-member")];
  if (member !== undefined && isForEach) throw new UsageError("Use either --member or --each-member.");
  const { billing } = restClient(line);
  const { body, etag } = await billing.readBudget();
  const change = (limits: SpendingLimits = {}) => changed(limits, line);
  const after: Budget =
    member !== undefined
      ? { ...body, members: withMember(body.members, member, change(body.members?.[member])) }
      : isForEach
        ? { ...body, eachMember: change(body.eachMember) }
        : { ...body, tenant: change(body.tenant) };
  const written = await billing.writeBudget({ body: after, ...(etag === null ? {} : { ifMatch: etag }) });
  if (line.has("json")) printJson(written.body);
  else process.stderr.write("Changed the budget.\n");
  return EXIT.done;
}

/** Sets the limits of a member. Removes the entry with its last limit, as an empty one would exempt them from the limits for each member. */
function withMember(members: Budget["members"] = {}, userId: string, limits: SpendingLimits): Record<string, SpendingLimits> {
  const { [userId]: _before, ...others } = members;
  const hasLimit = [limits.day, limits.month].some((limit) => (limit?.hard ?? limit?.soft) !== undefined);
  return hasLimit ? { ...members, [userId]: limits } : others;
}

/** Returns the limits with the one that the command line names set or removed. */
function changed(limits: SpendingLimits, line: CommandLine): SpendingLimits {
  const period = line.argument(0) as "day" | "month";
  const kind = line.has("soft") ? "soft" : "hard";
  const { [kind]: _before, ...others } = limits[period] ?? {};
  const amount = line.argument(1);
  return { ...limits, [period]: amount === "" ? others : { ...others, [kind]: amount } };
}
