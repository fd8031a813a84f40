import type { Command } from "./command.ts";
import type { Option } from "./command-line.ts";

const JSON_OPTION: Option = { flag: "--json", help: "Print JSON." };
const LOCAL: Option = {
  flag: "--local",
  help: "Read the local state of the node, which may be slightly outdated. Requires a leader only after the node has started.",
};
const CAS: Option = { flag: "--cas", value: "VERSION", help: "Write only if the entry has this version; 0: only if it does not exist." };
const ACTOR: Option = { flag: "--actor", value: "NAME", help: "Name recorded as the author of the change. Default: api." };
const STOPPED_NODE: Option = { flag: "--data-dir", value: "FOLDER", help: "Data folder of the node, which must not be running." };
const NEW_NODE: readonly Option[] = [
  { flag: "--data-dir", value: "FOLDER", help: "Data folder of the new node. Must be empty or not exist." },
  { flag: "--node-id", value: "ID", help: "ID of the new node." },
  { flag: "--listen", value: "HOST:PORT", help: "Address at which other nodes reach the new node." },
];

/** All commands, in the order of the help text. */
export const COMMANDS: readonly Command[] = [
  {
    name: "status",
    arguments: [],
    summary: "Show the nodes of the cluster: leader, lag and reachability.",
    details: "Marks the leader with * and nodes that this machine cannot reach with !. Exits with 1 if there is no leader.",
    options: [JSON_OPTION],
    isOnline: true,
    load: async () => (await import("./status.ts")).status,
  },
  {
    name: "get",
    arguments: ["NAMESPACE", "KEY"],
    summary: "Print the value of an entry.",
    options: [
      { flag: "--text", help: "Print a string without quotes." },
      LOCAL,
      { ...JSON_OPTION, help: "Print the complete entry as JSON." },
    ],
    isOnline: true,
    load: async () => (await import("./entries.ts")).get,
  },
  {
    name: "set",
    arguments: ["NAMESPACE", "KEY", "VALUE"],
    summary: "Write an entry.",
    details: "VALUE is JSON; - reads it from standard input. Put -- before a value that begins with a dash.",
    options: [
      { flag: "--text", help: "VALUE is plain text, not JSON." },
      CAS,
      { flag: "--ttl-ms", value: "MS", help: "Let the entry expire after this many milliseconds." },
      ACTOR,
      { ...JSON_OPTION, help: "Print the complete entry as JSON." },
    ],
    isOnline: true,
    load: async () => (await import("./entries.ts")).set,
  },
  {
    name: "delete",
    arguments: ["NAMESPACE", "KEY"],
    summary: "Delete an entry.",
    options: [CAS, ACTOR, JSON_OPTION],
    isOnline: true,
    load: async () => (await import("./entries.ts")).remove,
  },
  {
    name: "list",
    arguments: ["NAMESPACE"],
    summary: "Print the entries of a namespace: key, tab, value.",
    options: [
      { flag: "--prefix", value: "PREFIX", help: "Print only entries whose keys have this prefix." },
      LOCAL,
      { ...JSON_OPTION, help: "Print each entry as a line of JSON." },
    ],
    isOnline: true,
    load: async () => (await import("./entries.ts")).list,
  },
  {
    name: "namespaces",
    arguments: ["[NAMESPACE]"],
    summary: "Print the namespaces that have entries: all, or one and those below it.",
    options: [LOCAL, { ...JSON_OPTION, help: "Print each name as a line of JSON." }],
    isOnline: true,
    load: async () => (await import("./entries.ts")).namespaces,
  },
  {
    name: "watch",
    arguments: ["NAMESPACE"],
    summary: "Print every change in a namespace and those below it, until Ctrl-C.",
    options: [
      { flag: "--since", value: "REVISION", help: "First print the changes after this revision." },
      { ...LOCAL, help: "Start at the local state of the node, which may be slightly outdated. Works without a leader." },
      { ...JSON_OPTION, help: "Print each change as a line of JSON." },
    ],
    isOnline: true,
    load: async () => (await import("./watch.ts")).watch,
  },
  {
    name: "backup",
    arguments: ["FILE"],
    summary: "Write the complete state to a file and verify it.",
    details: "The backup has every acknowledged write. FILE must not exist. Requires a leader and the full key.",
    options: [],
    isOnline: true,
    load: async () => (await import("./backup.ts")).backup,
  },
  {
    name: "restore",
    arguments: ["FILE"],
    summary: "Create the data folder for the first node of a new cluster from a backup.",
    details: "Works offline. Clients that watched the old cluster have to read all entries again.",
    options: NEW_NODE,
    isOnline: false,
    load: async () => (await import("./restore.ts")).restore,
  },
  {
    name: "recover",
    arguments: ["OLD_FOLDER"],
    summary: "Create the data folder for the first node of a new cluster from that of a surviving node.",
    details: "Works offline, for a cluster that has permanently lost its majority. Prints which writes may be missing.",
    options: NEW_NODE,
    isOnline: false,
    load: async () => (await import("./recover.ts")).recover,
  },
  {
    name: "erase",
    arguments: ["NAMESPACE"],
    summary: "Remove a namespace and those below it from the files of a single node.",
    details: "Works offline. Unlike delete, it leaves no earlier values, keys or log entries behind.",
    options: [STOPPED_NODE],
    isOnline: false,
    load: async () => (await import("./erase.ts")).erase,
  },
  {
    name: "dump",
    arguments: [],
    summary: "Print the entries and the change log of a single node as lines of JSON.",
    details: "Works offline. The first line has the ID of the cluster and its revision.",
    options: [STOPPED_NODE],
    isOnline: false,
    load: async () => (await import("./dump.ts")).dump,
  },
  {
    name: "load",
    arguments: [],
    summary: "Create the data folder of a single node from a dump on standard input.",
    details: "Works offline. The cluster keeps its ID and revisions, so watches continue. Never start the dumped node again.",
    options: NEW_NODE,
    isOnline: false,
    load: async () => (await import("./dump.ts")).load,
  },
  {
    name: "join",
    arguments: ["NODE_ID", "HOST:PORT"],
    summary: "Add a node to the cluster. Not needed for a node started with --join.",
    options: [{ flag: "--learner", help: "Add it permanently without a vote." }],
    isOnline: true,
    load: async () => (await import("./membership.ts")).join,
  },
  {
    name: "remove",
    arguments: ["NODE_ID"],
    summary: "Remove a node from the cluster.",
    options: [],
    isOnline: true,
    load: async () => (await import("./membership.ts")).remove,
  },
  {
    name: "transfer",
    arguments: ["[NODE_ID]"],
    summary: "Transfer leadership to this node, or to the most up-to-date one.",
    options: [],
    isOnline: true,
    load: async () => (await import("./membership.ts")).transfer,
  },
];
