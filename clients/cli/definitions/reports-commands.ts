import type { Options } from "../arguments.ts";
import type { Command } from "./command.ts";
import { COMMON } from "./shared-options.ts";

const DAY_OPTIONS = {
  from: { type: "string", value: "DAY", about: "first day, for example 2030-01-31" },
  to: { type: "string", value: "DAY", about: "last day" },
} as const satisfies Options;

/** Commands that report what has happened. */
export const REPORTS_COMMANDS: readonly Command[] = [
  {
    name: "inbox list",
    about: "list your notifications, newest first",
    example: "diminuendo inbox list",
    options: {
      archived: { type: "boolean", about: "list the archived ones" },
      limit: { type: "string", value: "COUNT", about: "maximum number of notifications (default: 20)" },
      ...COMMON,
    },
  },
  {
    name: "inbox read",
    about: "mark a notification as read, or all of them",
    example: "diminuendo inbox read",
    arguments: [{ name: "ID", isOptional: true }],
    options: COMMON,
  },
  {
    name: "inbox archive",
    about: "archive a notification",
    example: "diminuendo inbox archive $ID",
    arguments: [{ name: "ID" }],
    options: COMMON,
  },
  {
    name: "notifications show",
    about: "show how you are notified",
    example: "diminuendo notifications show",
    options: COMMON,
  },
  {
    name: "notifications set",
    about: "choose how you are notified, and when",
    details: "Channels are inbox, email, push and webhook, separated by commas, or none.",
    example: "diminuendo notifications set --kind turnEnded --by inbox,push",
    options: {
      kind: {
        type: "string",
        value: "KIND",
        about: "kind of notification whose channels --by names",
        choices: ["request", "turnEnded", "jobDead", "webhookDisabled", "automationFailed", "budgetExceeded", "approval", "report"],
      },
      by: { type: "string", value: "CHANNELS", about: "channels for --kind" },
      quiet: { type: "string", value: "HOURS", about: "quiet hours, for example 22:00-07:00, or none" },
      "time-zone": { type: "string", value: "ZONE", about: "time zone of the quiet hours, for example Europe/Berlin" },
      webhook: { type: "string", value: "URL", about: "URL for the channel webhook, or none" },
      ...COMMON,
    },
  },
  {
    name: "notifications test",
    about: "send yourself a notification",
    example: "diminuendo notifications test email",
    arguments: [{ name: "CHANNEL", choices: ["inbox", "email", "push", "webhook"] }],
    options: COMMON,
  },
  {
    name: "usage",
    about: "show the tokens and credits that turns have used",
    example: "diminuendo usage --by user --from 2030-01-01",
    details: "Days are in UTC. Needs the permission billing:read.",
    options: {
      by: {
        type: "string",
        value: "GROUP",
        about: "day, session, user, project, agent or model (default: day)",
        choices: ["day", "session", "user", "project", "agent", "model"],
      },
      ...DAY_OPTIONS,
      ...COMMON,
    },
  },
  { name: "billing balance", about: "show the credits of the tenant", example: "diminuendo billing balance", options: COMMON },
  {
    name: "billing ledger",
    about: "list what was granted and spent, the newest first",
    example: "diminuendo billing ledger --limit 10",
    options: {
      limit: { type: "string", value: "COUNT", about: "maximum number of entries (default: 50)" },
      csv: { type: "boolean", about: "print all entries as CSV, the oldest first, with reservations" },
      ...COMMON,
    },
  },
  {
    name: "billing grant",
    about: "grant credits to the tenant",
    example: 'diminuendo billing grant 250 --note "Invoice 42"',
    details: "Only operators of the gateway may do this, unless it was started with CREDIT_GRANTS=tenant.",
    arguments: [{ name: "CREDITS" }],
    options: { note: { type: "string", value: "TEXT", about: "reason of the grant" }, ...COMMON },
  },
  { name: "billing budget", about: "show the limits of the tenant and its members", example: "diminuendo billing budget", options: COMMON },
  {
    name: "billing limit",
    about: "limit the credits that turns spend in a day or month",
    example: "diminuendo billing limit day 100 --member jonas.brandt",
    details:
      "Without CREDITS, removes the limit. A turn that would exceed it fails; a soft limit only notifies. Limits count the turns of agents with a price, also if no credits were granted.",
    arguments: [
      { name: "PERIOD", choices: ["day", "month"] },
      { name: "CREDITS", isOptional: true },
    ],
    options: {
      member: { type: "string", value: "USER", about: "limit of this member (default: that of the whole tenant)" },
      "each-member": { type: "boolean", about: "default limit for members without an individual one" },
      soft: { type: "boolean", about: "set the soft limit" },
      ...COMMON,
    },
  },
  {
    name: "audit",
    about: "show who changed what",
    example: "diminuendo audit --search jonas --from 7d",
    details:
      "Prints the newest entries first. Times are UTC. Needs the permission audit:read. docs/guides/audit.md describes the entries and their types.",
    options: {
      search: { type: "string", value: "TEXT", about: "only entries that contain each word, for example a name" },
      type: {
        type: "string",
        value: "TYPE",
        about: "only types that begin with this, for example member.; repeat it for several",
        multiple: true,
      },
      subject: { type: "string", value: "PATH", about: "only entries about this resource, for example members/jonas.brandt" },
      actor: { type: "string", value: "USER", about: "only changes by this user, or for example by key:ID or system" },
      from: { type: "string", value: "TIME", about: "earliest time, for example 2030-01-31 or 24h ago as 24h" },
      to: { type: "string", value: "TIME", about: "time before which the entries were written" },
      limit: { type: "string", value: "COUNT", about: "maximum number of entries (default: 50; with --json all)" },
      follow: { type: "boolean", short: "f", about: "print the latest entries, and then new ones until Ctrl-C" },
      csv: { type: "boolean", about: "print all entries as CSV, the oldest first" },
      ...COMMON,
      json: { type: "boolean", about: "print JSON Lines" },
    },
  },
];
