import type { ConfigClient, ConfigItem, ConfigSubscription, RestClient } from "#sdk";
import { parseExact } from "../../../packages/json/exact-json.ts";
import { columns } from "../../../packages/strings/columns.ts";
import type { Options } from "../arguments.ts";
import { command } from "../command.ts";
import type { OptionValues } from "../command-line.ts";
import { CommandError, UsageError } from "../errors.ts";
import { printable, printEach } from "../output.ts";
import { findSession } from "../session-reference.ts";

/** Owner of configuration entries, as named in calls. */
type Target = Parameters<ConfigClient["subscribe"]>[0];

/** Names of the IDs that scopes need. */
const ID_NAMES = { session: "sessionId", project: "projectId", device: "deviceId" } as const;

const SCOPE_OPTIONS = {
  scope: {
    value: "SCOPE",
    about: "owner of the entries: user, tenant, session, project or device (default: user)",
    choices: ["user", "tenant", "session", "project", "device"],
  },
  id: { value: "ID", about: "the session, project or device" },
} as const satisfies Options;

export const COMMANDS = [
  command({
    name: "config get",
    about: "print a preference or setting, or all of them",
    example: "diminuendo config get theme",
    arguments: [{ name: "KEY", isOptional: true }],
    options: SCOPE_OPTIONS,
    async run({ args: [key], options, rest, withConfig }) {
      const target = await readTarget(rest, options);
      return withConfig(async (config) => {
        if (key === "") {
          const { items } = await config.list(target);
          const json = Object.fromEntries(items.map((item) => [item.key, item.value]));
          if (items.length === 0) return { json, note: "No entries." };
          return { json, text: columns(items.map((item) => [printable(item.key), valueText(item)])) };
        }
        const entry = await config.get({ ...target, key });
        if (entry === null) throw new CommandError(`There is no entry ${key} in the scope ${target.scope}.`);
        return { json: entry, text: valueText(entry) };
      });
    },
  }),
  command({
    name: "config set",
    about: "change a preference or setting",
    example: "diminuendo config set theme dark",
    details: "VALUE is JSON; anything else is taken as text. --text takes everything as text. --delete removes the entry.",
    arguments: [{ name: "KEY" }, { name: "VALUE", isOptional: true }],
    options: {
      text: { about: "take the value as text, even if it is JSON" },
      delete: { about: "remove the entry" },
      ...SCOPE_OPTIONS,
    },
    async run({ args: [key, text], options, rest, withConfig }) {
      const target = { ...(await readTarget(rest, options)), key };
      const isRemoved = options.delete;
      if (isRemoved !== (text === "") && !options.text) throw new UsageError("Give either a VALUE or --delete.");
      return withConfig(async (config) => {
        const result = isRemoved
          ? { deleted: await config.delete(target) }
          : await config.set({ ...target, value: parseValue(text, options.text) });
        return { json: result };
      });
    },
  }),
  command({
    name: "config watch",
    about: "print each change until Ctrl-C",
    example: "diminuendo config watch --scope tenant --json",
    options: SCOPE_OPTIONS,
    /** Prints changes until the process ends. The client reconnects and misses none. */
    async run({ options, rest, withConfig }) {
      const target = await readTarget(rest, options);
      return withConfig(async (config) => {
        const changes: ConfigSubscription = config.subscribe(target);
        await changes.opened;
        if (process.stderr.isTTY) process.stderr.write("Waiting for changes. Press Ctrl-C to exit.\n");
        for await (const { op, key, value } of changes) {
          const format = () => (op === "delete" ? `${printable(key)} deleted` : `${printable(key)}  ${valueText({ value })}`);
          await printEach({ op, key, value }, options.json ? undefined : format);
        }
        return {};
      });
    },
  }),
];

/** @throws UsageError */
async function readTarget(rest: RestClient, { scope = "user", id }: OptionValues<typeof SCOPE_OPTIONS>): Promise<Target> {
  const name = scope in ID_NAMES ? ID_NAMES[scope as keyof typeof ID_NAMES] : undefined;
  if ((name === undefined) !== (id === undefined)) {
    throw new UsageError(name === undefined ? `The scope ${scope} takes no --id.` : `The scope ${scope} needs --id.`);
  }
  if (scope === "session" && id !== undefined) return { scope, sessionId: await findSession(rest, id) };
  return name === undefined ? { scope } : { scope, [name]: id };
}

/** Reads JSON. Everything else is text. */
function parseValue(text: string, isText: boolean): unknown {
  if (isText) return text;
  try {
    return parseExact(text);
  } catch {
    return text;
  }
}

function valueText({ value }: Pick<ConfigItem, "value">): string {
  return printable(typeof value === "string" ? value : JSON.stringify(value));
}
