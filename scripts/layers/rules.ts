import type { ICruiseOptions, IForbiddenRuleType } from "dependency-cruiser";

/**
 * Layers of `server/`, lowest first: a folder imports only from the layers below its own, and from the folders of its own layer
 * that are listed beside it.
 */
const LAYERS: readonly (readonly Folder[])[] = [
  [
    { name: "foundation", holds: "small functions that know nothing of the gateway" },
    { name: "wire", holds: "the encoding of events and frames" },
    { name: "security", holds: "the guards of paths, addresses, secrets and error texts", uses: ["config", "foundation"] },
    { name: "config", holds: "the gateway's configuration", uses: ["foundation"] },
    { name: "observability", holds: "the log, metrics and traces", uses: ["config", "security"] },
    { name: "storage", holds: "the journal and the databases", uses: ["foundation", "wire"] },
  ],
  [{ name: "request", holds: "the context of a request: caller, membership, errors, pages, ETags" }],
  [
    { name: "workspace", holds: "the files of a session and their versions" },
    { name: "uploads", holds: "uploaded files", uses: ["platform"] },
    { name: "platform", holds: "everything above tenants: operators, mail domains, the index of members" },
    { name: "jobs", holds: "work that runs later or again, and the readers of the journal" },
  ],
  [
    { name: "agents", holds: "the agent catalogue and what runs agents" },
    { name: "billing", holds: "credits and what turns cost" },
  ],
  [{ name: "sessions", holds: "sessions, their turns and their log" }],
  [
    { name: "people", holds: "who calls: tokens and members" },
    { name: "identity", holds: "the gateway as its own identity provider", uses: ["people"] },
    { name: "configuration", holds: "the configuration store and the resources that are kept in it" },
    { name: "integrations", holds: "the connections of tenants to other services, such as GitHub", uses: ["people"] },
    { name: "skills", holds: "skills for agents, and how they get into workspaces", uses: ["configuration"] },
    { name: "journal", holds: "the journal of a tenant: what it records by itself, reading, audit, retention", uses: ["configuration"] },
    { name: "credentials", holds: "the credentials of tenants for agents and integrations", uses: ["configuration"] },
    {
      name: "automations",
      holds: "agents that start by a clock, an event or a call",
      uses: ["configuration", "journal", "notifications", "people"],
    },
    { name: "rooms", holds: "realtime rooms for people's own applications", uses: ["automations", "configuration", "people"] },
    { name: "search", holds: "the search index of a tenant, and searches in it", uses: ["configuration", "skills"] },
    { name: "tenants", holds: "tenants and flags, as operators manage them", uses: ["people"] },
    { name: "gateways", holds: "the gateways that serve the same data, as operators see and drain them" },
    { name: "transfer", holds: "exports and imports", uses: ["automations", "configuration", "people", "rooms", "skills"] },
    { name: "webhooks", holds: "webhooks to other systems", uses: ["journal"] },
    {
      name: "notifications",
      holds: "the inbox of people, and the channels that reach them",
      uses: ["configuration", "integrations", "people"],
    },
  ],
  [
    { name: "pipeline", holds: "the steps that each message passes" },
    { name: "http", holds: "the parts of HTTP that every endpoint shares", uses: ["pipeline"] },
    { name: "websocket", holds: "connections to /ws", uses: ["http", "pipeline"] },
    { name: "acp", holds: "the Agent Client Protocol at /acp", uses: ["http", "pipeline", "websocket"] },
    { name: "socket-io", holds: "connections to /socket.io", uses: ["http", "pipeline", "websocket"] },
    { name: "api", holds: "the HTTP server: REST, documents, the welcome page", uses: ["acp", "http", "pipeline"] },
  ],
  [{ name: "cluster", holds: "several gateways on PostgreSQL" }],
  [{ name: "app", holds: "the process, and how its parts are put together" }],
];

interface Folder {
  readonly name: string;
  /** Contents of the folder, for the hint to someone who put a file elsewhere. */
  readonly holds: string;
  /** Folders of the same layer that it may import from. */
  readonly uses?: readonly string[];
}

const PRODUCTS = "server|concordance|clients|conformance";

/** Shared folders, and what each imports beside itself. */
const SHARED: Readonly<Record<string, readonly string[]>> = { log: [], rooms: ["log"], "text-files": [] };

/** Tests may import whatever they test with. */
const TESTS = String.raw`\.(test|[a-z]+-test)\.ts$|/testing/|^server/e2e/`;

const namesOf = (folders: readonly Folder[]) => folders.map(({ name }) => name);

/** Rules for dependency-cruiser. The comment of a rule is printed with its violations. */
export const FORBIDDEN: IForbiddenRuleType[] = [
  ...LAYERS.flatMap((folders, layer) => {
    const below = LAYERS.slice(0, layer).flatMap(namesOf);
    return folders.map((folder) => layerRule(folder, below));
  }),
  {
    name: "every folder has a layer",
    comment: "The folder is in no layer. Choose one that docs/architecture.md names, or add it to LAYERS in scripts/layers/rules.ts.",
    severity: "error",
    from: { path: "^server/[^/]+/", pathNot: `^server/(${LAYERS.flatMap(namesOf).join("|")})/` },
    to: {},
  },
  {
    name: "products are independent",
    comment:
      "Products import nothing from each other but #concordance-client. Define what crosses the network in spec/, and import it from " +
      "generated/.",
    severity: "error",
    from: { path: `^(${PRODUCTS})/` },
    to: { path: `^(${PRODUCTS})/`, pathNot: "^($1|clients/concordance)/" },
  },
  ...Object.entries(SHARED).map(([name, uses]) => ({
    name: `shared ${name}`,
    comment: `${name}/ runs without the products; it may import from ${uses.join(", ") || "no other folder"}. Pass in what a product does.`,
    severity: "error" as const,
    from: { path: `^${name}/` },
    to: { path: "^[^/]+/", pathNot: `^(${[name, ...uses, "node_modules"].join("|")})/` },
  })),
  {
    name: "no cycles between folders",
    comment: "These folders import each other. Move what both need into the lower one, or into a folder below both.",
    severity: "error",
    scope: "folder",
    from: {},
    to: { circular: true },
  },
];

export const OPTIONS: ICruiseOptions = {
  // TypeScript 7.0 has no parser that tools can call.
  parser: "swc",
  includeOnly: "^(server|identity|concordance|clients|conformance|scripts|log|rooms|text-files)/",
  exclude: { path: `${TESTS}|/(dist|generated|node_modules)/` },
};

function layerRule({ name, holds, uses = [] }: Folder, below: readonly string[]): IForbiddenRuleType {
  const allowed = [...uses, ...below];
  return {
    name: `server/${name}`,
    comment:
      `server/${name}/ holds ${holds}; it may import from ${allowed.join(", ") || "no other folder"}. ` +
      "Declare a type in the lowest folder that produces it. Pass in what an upper layer does, as a function or a small interface.",
    severity: "error",
    from: { path: `^server/${name}/` },
    to: { path: "^server/", pathNot: `^server/(${[name, ...allowed].join("|")})/` },
  };
}
