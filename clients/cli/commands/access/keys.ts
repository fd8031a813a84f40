import type { ApiKey, Permission } from "#sdk";
import { DAY_MS } from "../../../shared/durations.ts";
import { command } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { PERMISSION_OPTION } from "../../options/shared-options.ts";
import { listing, type Result } from "../../output.ts";
import { oneLine } from "../../style.ts";

const NAME_LENGTH = 60;

export const COMMANDS = [
  command({
    name: "keys list",
    about: "list your API keys",
    example: "diminuendo keys list",
    async run({ rest }) {
      const found = await Array.fromAsync(rest.apiKeys.list());
      return listing(
        found,
        ["ID", "NAME", "LAST USED", "EXPIRES", "PERMISSIONS"],
        keyRow,
        "No API keys. Create one with: diminuendo keys create",
      );
    },
  }),
  command({
    name: "keys create",
    about: "create an API key, and print it",
    example: 'diminuendo keys create "Nightly build" --permission session:create --permission session:read --permission session:write',
    arguments: [{ name: "NAME" }],
    options: {
      ...PERMISSION_OPTION,
      address: { value: "RANGE", about: "address or range that may use the key; repeat it for several", multiple: true },
      days: { value: "COUNT", about: "time until the key expires (default: never)", isCount: true },
    },
    async run({ args: [name], options, rest }) {
      if (options.permission.length === 0) throw new UsageError("--permission is required, for example --permission session:read.");
      const { days } = options;
      const allowedAddresses = options.address;
      const { body } = await rest.apiKeys.create({
        body: {
          name,
          permissions: options.permission as Permission[],
          ...(allowedAddresses.length === 0 ? {} : { allowedAddresses }),
          ...(days === undefined ? {} : { expiresAt: new Date(Date.now() + days * DAY_MS).toISOString() }),
        },
      });
      return keyResult(body);
    },
  }),
  command({
    name: "keys rotate",
    about: "replace the secret of an API key, and print the new key",
    example: "diminuendo keys rotate $ID --overlap 60",
    arguments: [{ name: "ID" }],
    options: {
      overlap: { value: "MINUTES", about: "time for which the old secret still works (default: 0)", isCount: true },
    },
    async run({ args: [apiKeyId], options, rest }) {
      const overlapMinutes = options.overlap;
      const { body } = await rest.apiKeys.rotate({
        apiKeyId,
        body: overlapMinutes === undefined ? {} : { overlapMinutes },
      });
      return keyResult(body);
    },
  }),
  command({
    name: "keys delete",
    about: "delete an API key, which stops working at once",
    example: "diminuendo keys delete $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [apiKeyId], rest }) {
      await rest.apiKeys.delete({ apiKeyId });
      return { json: { id: apiKeyId, deleted: true }, note: `Deleted the API key ${oneLine(apiKeyId, NAME_LENGTH)}.` };
    },
  }),
];

/** Reports a new key on standard output, so that scripts can store it. */
function keyResult(key: ApiKey & { key: string }): Result {
  return { json: key, note: "Store this key now. It is not shown again.", text: key.key };
}

function keyRow({ id, name, lastUsedAt, expiresAt, permissions }: ApiKey): string[] {
  return [id, oneLine(name, NAME_LENGTH), formatDay(lastUsedAt), formatDay(expiresAt), permissions.join(" ")];
}

function formatDay(time: string | undefined): string {
  return time?.slice(0, 10) ?? "never";
}
