/** A folder of `server/` with its place in the order of imports. */
export interface Folder {
  readonly name: string;
  /** Contents of the folder, for the hint to someone who put a file elsewhere. */
  readonly holds: string;
  /** Folders of the same layer that it may import from. */
  readonly uses?: readonly string[];
  /** Layers of its subfolders, lowest first. Without them, only cycles between the subfolders are rejected. */
  readonly layers?: Layers;
}

/** Layers, lowest first: a folder imports only from the layers below its own, and from the folders of its own layer that it `uses`. */
export type Layers = readonly (readonly Folder[])[];

const CORE: Layers = [
  [{ name: "util", holds: "small functions that know nothing of the gateway" }],
  [
    { name: "config", holds: "the gateway's configuration" },
    { name: "security", holds: "the guards of paths, addresses, secrets and error texts", uses: ["config"] },
    { name: "observability", holds: "the log, metrics and traces", uses: ["config", "security"] },
    { name: "storage", holds: "the write-ahead log and the databases" },
  ],
  [{ name: "request", holds: "the context of a request: caller, membership, errors, pages, ETags" }],
  [
    { name: "platform", holds: "everything above tenants: operators, email domains, the index of members" },
    { name: "markdown", holds: "conversion of Markdown in threads, and removal of mentions", uses: ["threads"] },
    { name: "threads", holds: "threads that process input of users with limited time and memory" },
    { name: "jobs", holds: "work that runs later or again, and the readers of the journal" },
  ],
  [{ name: "modules", holds: "the declarations by which a feature takes part in the gateway" }],
];

const FILES: Layers = [
  [
    { name: "workspace", holds: "the files of a session and their versions" },
    { name: "uploads", holds: "uploaded files" },
    { name: "documents", holds: "extraction of the text of files" },
  ],
];

const IDENTITY: Layers = [
  [{ name: "provider", holds: "the process of the built-in identity provider" }],
  [{ name: "people", holds: "callers: tokens, API keys, members and roles" }],
  [{ name: "builtin", holds: "the gateway's side of the built-in identity provider" }],
];

const TRANSPORTS: Layers = [
  [{ name: "pipeline", holds: "the steps that each message passes" }],
  [{ name: "http", holds: "the parts of HTTP that every endpoint shares" }],
  [{ name: "websocket", holds: "connections to /ws" }],
  [
    { name: "acp", holds: "the Agent Client Protocol at /acp" },
    { name: "socket-io", holds: "connections to /socket.io" },
    { name: "previews", holds: "requests for the hosts of previews" },
  ],
  [{ name: "rest", holds: "the HTTP server: REST, documents, the welcome page" }],
];

/** The layers of `server/`. Features may import each other, except in a cycle, so a new feature needs no entry. */
export const SERVER: Layers = [
  [{ name: "core", holds: "what every part of the gateway uses", layers: CORE }],
  [{ name: "files", holds: "workspaces and uploads", layers: FILES }],
  [
    { name: "agents", holds: "the agent catalogue and what runs agents" },
    { name: "billing", holds: "credits and what turns cost" },
  ],
  [{ name: "sessions", holds: "sessions, their turns and their log" }],
  [{ name: "identity", holds: "accounts, tokens, members and roles", layers: IDENTITY }],
  [{ name: "repositories", holds: "work on repositories, from the clone to the merge" }],
  [{ name: "features", holds: "one folder for each feature" }],
  [{ name: "transports", holds: "REST, WebSocket, Socket.IO and ACP", layers: TRANSPORTS }],
  [{ name: "cluster", holds: "several gateways on PostgreSQL" }],
  [{ name: "app", holds: "the process, and how its parts are put together" }],
];
