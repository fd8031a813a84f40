import type { NotificationChannel, NotificationSettings } from "#sdk";
import { columns } from "../../../packages/strings/columns.ts";
import { command } from "../command.ts";
import { UsageError } from "../errors.ts";
import type { Result } from "../output.ts";

/** A time of day, a hyphen, and another one. */
const HOURS = /^(\d\d:\d\d)-(\d\d:\d\d)$/;

export const COMMANDS = [
  command({
    name: "notifications show",
    about: "show how you are notified",
    example: "diminuendo notifications show",
    async run({ rest }) {
      return settingsResult((await rest.notifications.read()).body);
    },
  }),
  command({
    name: "notifications set",
    about: "choose how you are notified, and when",
    details: "Channels are inbox, email, push and webhook, separated by commas, or none.",
    example: "diminuendo notifications set --kind turnEnded --by inbox,push",
    options: {
      kind: {
        value: "KIND",
        about: "kind of notification whose channels --by names",
        choices: [
          "request",
          "turnEnded",
          "turnFailed",
          "jobDead",
          "webhookDisabled",
          "automationFailed",
          "budgetExceeded",
          "approval",
          "landingHeld",
          "report",
          "filesLost",
        ],
      },
      by: { value: "CHANNELS", about: "channels for --kind" },
      quiet: { value: "HOURS", about: "quiet hours, for example 22:00-07:00, or none" },
      "time-zone": { value: "ZONE", about: "time zone of the quiet hours, for example Europe/Berlin" },
      webhook: { value: "URL", about: "URL for the channel webhook, or none" },
    },
    async run({ options, rest }) {
      const { notifications } = rest;
      const { body: settings, etag } = await notifications.read();
      const { kind, by: channels } = options;
      if ((kind === undefined) !== (channels === undefined)) throw new UsageError("Give --kind and --by together.");
      const { quietHours, webhookUrl, ...others } = settings;
      const hours = options.quiet;
      const [, from, to] = HOURS.exec(hours ?? "") ?? [];
      if (hours !== undefined && hours !== "none" && (from === undefined || to === undefined)) {
        throw new UsageError("--quiet must be hours such as 22:00-07:00, or none.");
      }
      const quiet = hours === undefined ? quietHours : from === undefined || to === undefined ? undefined : { ...quietHours, from, to };
      const url = options.webhook ?? webhookUrl;
      const timeZone = options["time-zone"];
      const body: NotificationSettings = {
        ...others,
        channels: {
          ...settings.channels,
          ...(kind === undefined || channels === undefined ? {} : { [kind]: channelsOf(channels) }),
        },
        ...(quiet === undefined ? {} : { quietHours: quiet }),
        ...(timeZone === undefined ? {} : { timeZone }),
        ...(url === undefined || url === "none" ? {} : { webhookUrl: url }),
      };
      const changed = await notifications.replace({ body, ifMatch: etag ?? "*" });
      return settingsResult(changed.body);
    },
  }),
  command({
    name: "notifications test",
    about: "send yourself a notification",
    example: "diminuendo notifications test email",
    arguments: [{ name: "CHANNEL", choices: ["inbox", "email", "push", "webhook"] }],
    async run({ args: [channel], rest }) {
      const { body } = await rest.notifications.test({ body: { channel } });
      return { json: body, note: "Sent a test." };
    },
  }),
];

function channelsOf(text: string): NotificationChannel[] {
  return text === "none" ? [] : (text.split(",") as NotificationChannel[]);
}

function settingsResult(settings: NotificationSettings): Result {
  const { channels = {}, quietHours, timeZone = "UTC", webhookUrl = "none" } = settings;
  const rows = Object.entries(channels).map(([kind, names]) => [kind, names.join(",") || "none"]);
  const quiet = quietHours === undefined ? "none" : `${quietHours.from}-${quietHours.to} ${timeZone}`;
  return {
    json: settings,
    text: columns([["KIND", "CHANNELS"], ...rows, ["", ""], ["quiet hours", quiet], ["webhook", webhookUrl]], process.stdout.columns),
  };
}
