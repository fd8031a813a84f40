import type { RestClient, Webhook, WebhookDelivery } from "#sdk";
import { collect } from "../../../shared/collect.ts";
import { command } from "../../command.ts";
import { EXIT } from "../../exit-codes.ts";
import { listing, type Result } from "../../output.ts";
import { oneLine, utcMinute } from "../../style.ts";

const DEFAULT_LIMIT = 20;
const MAX_PAGE = 200;
const TEXT_LENGTH = 200;
const STORE_SECRET = "Store this secret now. It is not shown again.";

export const COMMANDS = [
  command({
    name: "webhooks list",
    about: "list the webhooks of the tenant",
    example: "diminuendo webhooks list",
    async run({ rest }) {
      const found = await Array.fromAsync(rest.webhooks.list());
      return listing(found, ["ID", "STATE", "TYPES", "URL"], webhookRow, "No webhooks. Create one with: diminuendo webhooks create");
    },
  }),
  command({
    name: "webhooks create",
    about: "send entries of the journal to a URL, and print the secret that verifies them",
    example: "diminuendo webhooks create https://hooks.acme.example/agents --type turn.failed --type question.asked",
    arguments: [{ name: "URL" }],
    options: {
      type: {
        value: "TYPE",
        about: "prefix of the types of entries, for example turn. or turn.failed; repeat it for several",
        multiple: true,
      },
      description: { value: "TEXT", about: "purpose of the webhook" },
    },
    async run({ args: [url], options, rest }) {
      const { description } = options;
      const { body } = await rest.webhooks.create({
        body: { url, types: options.type, ...(description === undefined ? {} : { description }) },
      });
      return { json: body, note: `Created the webhook ${body.id}.\n${STORE_SECRET}`, text: body.secret };
    },
  }),
  command({
    name: "webhooks test",
    about: "send a test to a webhook, and print the result",
    example: "diminuendo webhooks test $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [webhookId], rest }) {
      const { body } = await rest.webhooks.test({ webhookId });
      return lastAttempt(body);
    },
  }),
  command({
    name: "webhooks deliveries",
    about: "list what was sent to a webhook, newest first",
    example: "diminuendo webhooks deliveries $ID --state failed",
    arguments: [{ name: "ID" }],
    options: {
      state: {
        value: "STATE",
        about: "pending, succeeded, failed or cancelled (default: all)",
        choices: ["pending", "succeeded", "failed", "cancelled"],
      },
      limit: { value: "COUNT", about: "maximum number of deliveries (default: 20)", isCount: true },
    },
    async run({ args: [webhookId], options, rest }) {
      const { limit = DEFAULT_LIMIT, state } = options;
      const request = { webhookId, limit: Math.min(limit, MAX_PAGE), ...(state === undefined ? {} : { state }) };
      const found = await collect(rest.webhooks.listDeliveries(request), limit);
      return listing(found, ["ID", "STATE", "TYPE", "ADDED (UTC)", "LAST ATTEMPT"], deliveryRow, "No deliveries.");
    },
  }),
  command({
    name: "webhooks redeliver",
    about: "send a delivery again, and print the result",
    example: "diminuendo webhooks redeliver $ID 0195893a-6f2c-7b1e-8d43-5a9c1e7f2b60",
    arguments: [{ name: "ID" }, { name: "DELIVERY" }],
    async run({ args: [webhookId, deliveryId], rest }) {
      const { body } = await rest.webhooks.redeliver({ webhookId, deliveryId });
      return lastAttempt(body);
    },
  }),
  command({
    name: "webhooks rotate",
    about: "replace the secret of a webhook, and print the new one",
    example: "diminuendo webhooks rotate $ID",
    details: "For 24 hours, deliveries are signed with the old secret, too.",
    arguments: [{ name: "ID" }],
    async run({ args: [webhookId], rest }) {
      const { body } = await rest.webhooks.rotateSecret({ webhookId });
      return { json: body, note: STORE_SECRET, text: body.secret };
    },
  }),
  command({
    name: "webhooks enable",
    about: "enable a webhook, so that it receives new entries again",
    example: "diminuendo webhooks enable $ID",
    arguments: [{ name: "ID" }],
    run({ args: [webhookId], rest }) {
      return change(rest, webhookId, true);
    },
  }),
  command({
    name: "webhooks disable",
    about: "disable a webhook, so that it receives nothing",
    example: "diminuendo webhooks disable $ID",
    arguments: [{ name: "ID" }],
    run({ args: [webhookId], rest }) {
      return change(rest, webhookId, false);
    },
  }),
  command({
    name: "webhooks delete",
    about: "delete a webhook with its deliveries",
    example: "diminuendo webhooks delete $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [webhookId], rest }) {
      await rest.webhooks.delete({ webhookId });
      return { json: { id: webhookId, deleted: true }, note: "Deleted the webhook." };
    },
  }),
];

async function change(rest: RestClient, webhookId: string, enabled: boolean): Promise<Result> {
  const { body } = await rest.webhooks.update({ webhookId, body: { enabled } });
  return { json: body, note: `${enabled ? "Enabled" : "Disabled"} the webhook.` };
}

/** Reports the last attempt. A failed one is a failure of the command. */
function lastAttempt(delivery: WebhookDelivery): Result {
  const failed = delivery.attempts.at(-1)?.error !== undefined;
  return { json: delivery, text: lastAttemptText(delivery), exitCode: failed ? EXIT.failed : EXIT.done };
}

function webhookRow({ id, enabled, disabledReason, failingSince, types, url }: Webhook): string[] {
  const state = enabled ? (failingSince === undefined ? "enabled" : "failing") : `disabled${disabledReason ? ` (${disabledReason})` : ""}`;
  return [id, state, types.join(" "), url];
}

function deliveryRow(delivery: WebhookDelivery): string[] {
  const { id, state, type, createdAt } = delivery;
  return [id, state, type, utcMinute(createdAt), lastAttemptText(delivery)];
}

function lastAttemptText({ attempts }: WebhookDelivery): string {
  const last = attempts.at(-1);
  if (last === undefined) return "none";
  return oneLine(last.error ?? `status ${last.status} after ${last.durationMs} ms`, TEXT_LENGTH);
}
