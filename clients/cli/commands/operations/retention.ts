import type { RestClient, RetentionPolicy, RetentionPreview } from "#sdk";
import { policyText, previewRetention, previewText, retentionSettings, tenantPolicyText } from "../../../shared/retention.ts";
import type { Options } from "../../arguments.ts";
import { command } from "../../command.ts";
import type { OptionValues } from "../../command-line.ts";
import { isConfirmed } from "../../confirmation.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { listing } from "../../output.ts";
import { oneLine } from "../../style.ts";

const NAME_LENGTH = 60;

const OWNER_OPTIONS = {
  automation: { value: "ID", about: "automation whose policy it is (default: that of the tenant)" },
} as const satisfies Options;

const POLICY_OPTIONS = {
  "archive-after": { value: "DAYS", about: "days without use until a session is archived", isCount: true },
  "delete-after": { value: "DAYS", about: "days without use until a session is deleted permanently", isCount: true },
  ...OWNER_OPTIONS,
} as const satisfies Options;

export const COMMANDS = [
  command({
    name: "retention preview",
    about: "show what the saved retention policy, or another one, would archive and delete",
    example: "diminuendo retention preview --delete-after 180",
    options: POLICY_OPTIONS,
    async run({ options, rest }) {
      return preview(rest, readPolicy(options), options.automation);
    },
  }),
  command({
    name: "retention set",
    about: "archive and delete unused sessions after a number of days",
    example: "diminuendo retention set --archive-after 30 --delete-after 180",
    details: "It shows a preview and asks first. It replaces the whole policy: an omitted option means never.",
    options: { yes: { about: "do not ask" }, ...POLICY_OPTIONS },
    async run({ options, rest }) {
      const policy = readPolicy(options);
      if (policy === null) throw new UsageError("Give --archive-after or --delete-after, or use: diminuendo retention off");
      const { json, text } = await preview(rest, policy, options.automation);
      if (!options.json || !options.yes) process.stderr.write(`${text}\n`);
      if (!options.yes && !(await isConfirmed("Save this policy?"))) throw new CommandError("Nothing was changed.");
      await save(rest, policy, options.automation);
      return { json, note: "Saved the policy. The gateway applies it once a day." };
    },
  }),
  command({
    name: "retention off",
    about: "remove a retention policy",
    example: "diminuendo retention off",
    options: OWNER_OPTIONS,
    async run({ options, rest }) {
      await save(rest, null, options.automation);
      return { json: { policy: {} }, note: "Removed the policy." };
    },
  }),
];

/** Returns null if no days are given. Pure. */
function readPolicy({
  "archive-after": archiveAfterDays,
  "delete-after": deleteAfterDays,
}: OptionValues<typeof POLICY_OPTIONS>): RetentionPolicy | null {
  const policy = { ...(archiveAfterDays !== undefined && { archiveAfterDays }), ...(deleteAfterDays !== undefined && { deleteAfterDays }) };
  return Object.keys(policy).length === 0 ? null : policy;
}

/** @param policy null for the saved one */
async function preview(
  rest: RestClient,
  policy: RetentionPolicy | null,
  automationId?: string,
): Promise<{ json: RetentionPreview; text: string }> {
  const body = await previewRetention(rest, policy, automationId);
  const rows = body.sessions.map(({ id, action, lastUsedAt, name }) => [id, action, lastUsedAt.slice(0, 10), oneLine(name, NAME_LENGTH)]);
  const described = policyText(body.policy);
  const lines = [
    described || "No retention policy is set.",
    automationId && tenantPolicyText(body.tenantPolicy),
    described && previewText(body),
    listing(rows, ["ID", "ACTION", "LAST USE", "NAME"], (row) => row, "").text,
  ];
  return { json: body, text: lines.filter(Boolean).join("\n") };
}

async function save(rest: RestClient, retention: RetentionPolicy | null, automationId?: string): Promise<void> {
  if (automationId === undefined) await rest.tenantSettings.update({ body: { settings: retentionSettings(retention ?? {}) } });
  else await rest.automations.update({ automationId, body: { retention } });
}
