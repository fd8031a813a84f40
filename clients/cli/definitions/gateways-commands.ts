import { HELP_OPTION } from "../arguments.ts";
import type { Command } from "./command.ts";
import { COMMON, DATA_DIR_OPTION, JSON_OPTION } from "./shared-options.ts";

const FOR_CLUSTER = "Set DATABASE_URL and FILES_DIR as for the gateways of the cluster.";
const MOVE_OPTIONS = { ...JSON_OPTION, ...DATA_DIR_OPTION, ...HELP_OPTION };

/** Commands for the gateways that serve the same data. */
export const GATEWAYS_COMMANDS: readonly Command[] = [
  { name: "gateways list", about: "for operators: list the running gateways", example: "diminuendo gateways list", options: COMMON },
  {
    name: "gateways claims",
    about: "list the sessions and other things that gateways own",
    example: "diminuendo gateways claims gateway-2 --kind session",
    arguments: [{ name: "GATEWAY", isOptional: true }],
    options: { kind: { type: "string", value: "KIND", about: "only those of this kind, for example session" }, ...COMMON },
  },
  {
    name: "gateways takeovers",
    about: "list the gateways that have ended, or where the sessions of one went",
    example: "diminuendo gateways takeovers gateway-2",
    arguments: [{ name: "GATEWAY", isOptional: true }],
    options: COMMON,
  },
  {
    name: "drain",
    about: "shut a gateway down after its running turns have ended",
    example: "diminuendo drain gateway-2",
    details:
      "GATEWAY is a name, a host name, or the prefix of an ID, and requires the token of an operator. Without it, the command drains the gateway of the data folder: run it on that host, as the gateway's user. The drain continues if the command is interrupted.",
    arguments: [{ name: "GATEWAY", isOptional: true }],
    options: { "no-wait": { type: "boolean", about: "do not wait until the gateway has exited" }, ...DATA_DIR_OPTION, ...COMMON },
  },
  {
    name: "cluster import",
    about: "move a data folder into an empty cluster",
    example: "diminuendo cluster import --data-dir /var/lib/diminuendo",
    details: `${FOR_CLUSTER} Stop the gateway of the folder first. The folder keeps its data.`,
    options: MOVE_OPTIONS,
  },
  {
    name: "cluster export",
    about: "write the data of a cluster to a new data folder",
    example: "diminuendo cluster export --data-dir /var/lib/diminuendo",
    details: `${FOR_CLUSTER} Stop all gateways first. The cluster keeps its data.`,
    options: MOVE_OPTIONS,
  },
];
