import { plainCommand } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import { ACCEPT_LOSS_OPTION, HOST_OPTIONS } from "../../options/shared-options.ts";

export const COMMANDS = [
  plainCommand({
    name: "backup",
    about: "write all data of a gateway or cluster to one verified archive",
    example: "diminuendo backup backup.tar.gz --data-dir /var/lib/diminuendo",
    details:
      "Run it on the gateway's host, as the gateway's user and with its variables; the gateway may be running or not. The archive has everything that was acknowledged before the command began. Exits with 1 if it lacks something, and says what. With DATABASE_URL, it backs up that cluster.",
    arguments: [{ name: "FILE" }],
    options: {
      "include-keys": { about: "also the keys that decrypt secrets, and the sign-ins of agents" },
      without: {
        value: "PART",
        multiple: true,
        choices: ["objects", "configuration"],
        about: "omit the objects in the bucket, or the configuration; repeat it for both",
      },
      ...ACCEPT_LOSS_OPTION,
      ...HOST_OPTIONS,
    },
    program({ args: [file] }) {
      if (file === "" || file === "-") throw new UsageError("FILE must name a file, because the archive is read again to verify it.");
      return "server/app/commands/backup/main";
    },
  }),
  plainCommand({
    name: "restore",
    about: "verify a backup, and make it the data of a stopped gateway or cluster",
    example: "diminuendo restore backup.tar.gz --replace --data-dir /var/lib/diminuendo",
    details:
      "Run it as the gateway's user. Keys that the archive lacks are taken from the data folder. Sessions and rooms get a new epoch, and everybody has to sign in again. With DATABASE_URL, it restores into that cluster.",
    arguments: [{ name: "FILE" }],
    options: {
      replace: { about: "move the data that the folder has into a folder inside it; delete the rows of a cluster" },
      check: { about: "only verify the archive" },
      ...HOST_OPTIONS,
    },
    program({ options }) {
      if (options.check && options.replace) throw new UsageError("--check changes nothing. Pass either it or --replace.");
      return "server/app/commands/restore/main";
    },
  }),
];
