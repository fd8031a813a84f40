import { HELP_OPTION } from "../../arguments.ts";
import { plainCommand } from "../../command.ts";
import { ACCEPT_LOSS_OPTION, DATA_DIR_OPTION, HOST_OPTIONS, JSON_OPTION } from "../../options/shared-options.ts";

const FOR_CLUSTER = "Set the variables of the database, FILES_DIR or OBJECTS_URL, and ENCRYPTION_KEYS as for the gateways of the cluster.";

export const COMMANDS = [
  plainCommand({
    name: "migrate",
    about: "migrate the data to this version, without starting a gateway",
    example: "diminuendo migrate --data-dir /var/lib/diminuendo",
    details:
      "A gateway migrates by itself when it starts. Use this command to do that in a separate step, such as an init container. Give it the gateway's variables, and a data folder that no gateway is using. With DATABASE_URL, it waits up to 30 seconds for that database and migrates it. The other gateways can keep running, unless the upgrade needs a stop; the command then fails and names them. Without DATABASE_URL, it migrates the tenants of the folder; each session follows when it is opened. Make a backup first.",
    options: { ...DATA_DIR_OPTION, ...HELP_OPTION },
    program: () => "server/app/commands/migrate/main",
  }),
  plainCommand({
    name: "cluster import",
    about: "move a data folder into an empty cluster",
    example: "diminuendo cluster import --data-dir /var/lib/diminuendo",
    details: `${FOR_CLUSTER} Stop the gateway of the folder first. The folder keeps its data.`,
    options: HOST_OPTIONS,
    program: () => "server/app/commands/cluster-move/main",
  }),
  plainCommand({
    name: "cluster export",
    about: "write the data of a cluster to a new data folder",
    example: "diminuendo cluster export --data-dir /var/lib/diminuendo",
    details: `${FOR_CLUSTER} Stop all gateways first. The cluster keeps its data.`,
    options: { ...ACCEPT_LOSS_OPTION, ...HOST_OPTIONS },
    program: () => "server/app/commands/cluster-move/main",
  }),
  plainCommand({
    name: "cluster move-files",
    about: "move the files of a cluster from its shared folder to a bucket",
    example: "diminuendo cluster move-files",
    details:
      "Set the variables of the database, FILES_DIR, OBJECTS_URL and ENCRYPTION_KEYS. Stop all gateways first, and start them without FILES_DIR afterwards. The folder keeps its data.",
    options: { ...JSON_OPTION, ...HELP_OPTION },
    program: () => "server/app/commands/cluster-move/main",
  }),
];
