/*
 * The gateway's environment variables. The readers in this folder can only read names that are defined here, and `npm run generate`
 * writes docs/reference/variables.md from them. Texts are Markdown, with links relative to that page.
 */

/** An environment variable. */
export interface VariableDefinition {
  readonly about: string;
  /** Value that applies if the variable is not set. */
  readonly default?: string;
  /** Description of a default that depends on other settings. */
  readonly ifUnset?: string;
}

const PROCESS = {
  NODE_ENV: { about: "`production` turns dev mode off, so that everybody has to [sign in](../operate/sign-in.md)" },
  DEV_MODE: {
    ifUnset: "true, unless `NODE_ENV=production`",
    about: "no sign-in: whoever may connect is the owner of the tenant `dev`. Requires a loopback address",
  },
  OWNER_ONLY: {
    ifUnset: "only the gateway's own user",
    about:
      "who may connect in [dev mode](../operate/security.md#development-mode). `false` admits every user of the machine. `true` admits only the gateway's own user, and also rejects pages on other ports of `localhost`",
  },
  DATA_DIR: { default: "./data", about: "[folder of all stored data](../operate/backup.md#data-folder)" },
  DATA_SYNC: {
    ifUnset: "`commit`",
    about:
      "when commits [reach the disk](../operate/backup.md#power-cuts): `commit` before they are acknowledged, `interval` within a second. Not for clusters. Uploads, files that users save, skills, keys, accounts, settings, checkpoints and deletions are always synced first. After a power cut with `interval`, a turn whose end was lost fails with `GATEWAY_RESTARTED`, and one whose start was lost may run again, but is charged once. A turn of the last second may be missing from the journal and the usage",
  },
  REPOSITORY_ROOTS: {
    ifUnset: "any folder in dev mode, else none",
    about:
      "folders below which tenants may [register repositories](../guides/repository-setup.md#register-a-repository) and [work in place](../guides/editors.md#your-project), like `acme=/srv/acme,*=/srv/shared`. `*` is every tenant",
  },
  DRAIN_TIME: { default: "600000", about: "time in ms for which a [drain](../operate/service.md#drain) waits for running turns" },
  ENCRYPTION_KEYS: { about: "keys that [encrypt stored secrets](../guides/credentials.md#encryption), separated by commas" },
  LOST_ENCRYPTION_KEYS: {
    about: "names of [lost keys](../guides/credentials.md#encryption), without which a gateway may join its cluster",
  },
} as const;

const NETWORK = {
  PORT: { default: "8080", about: "port to listen on; 0 selects a free one" },
  HOST: { ifUnset: "127.0.0.1 in dev mode, else 0.0.0.0", about: "address to listen on" },
  PUBLIC_URL: {
    about:
      "address at which users reach the gateway, like `https://example.com/gateway`. Required for built-in accounts, for links in emails, and below a path unless a trusted proxy sends `X-Forwarded-Prefix`",
  },
  ALLOWED_ORIGINS: {
    about:
      "origins of other web pages that may connect (CORS), separated by commas. The gateway's own pages always may, and in [dev mode](../operate/security.md#development-mode) those on `localhost`. In dev mode, `Host` has to be `localhost`, an IP address, or a host of this list or of `PUBLIC_URL`. Names such as `app.localhost` need an entry, and a page that is opened from a file cannot connect. The log names each rejected origin",
  },
  PREVIEW_DOMAIN: {
    ifUnset: "localhost in dev mode, else no previews",
    about: "separate domain below which [previews](../guides/previews.md#set-up-a-domain) have their hosts, like `example-previews.net`",
  },
  TRUSTED_PROXIES: {
    about:
      "addresses and ranges (`10.0.0.0/8`, `fd00::/8`) of [reverse proxies](../operate/reverse-proxy.md), separated by commas. Forwarding headers from other addresses are ignored. X-Forwarded-For or Forwarded names the client for limits and logs: the gateway takes the last address that is not a trusted proxy, or the proxy's address if the two headers disagree. X-Forwarded-Prefix names the path that the proxy removes, which the gateway puts in front of its links. Without that header, the gateway uses the path of PUBLIC_URL, and accepts requests with and without it. X-Forwarded-Proto sets the protocol that the start page and the manual show if there is no PUBLIC_URL",
  },
  HTTPS_PROXY: {
    about:
      "[proxy](../operate/company-network.md) for outgoing `https` and `wss`, like `http://user:password@proxy.example:3128`. Also in lower case",
  },
  HTTP_PROXY: { about: "the same for `http` and `ws`" },
  ALL_PROXY: { about: "the same for both, if their variable is not set. Only an `http` or `https` URL counts" },
  NO_PROXY: {
    about:
      "[hosts that are reached directly](../operate/company-network.md#exceptions), separated by commas. Also in lower case, which takes precedence. `corp.example`, `.corp.example` and `*.corp.example` match the domain and the names below it. `10.1.2.3`, `10.0.0.0/8` and `10.*` match URLs with such an address, but not names that lead to one. `<local>` matches names without a dot, and `*` everything. An entry can end in `:port`",
  },
  WEBHOOK_ALLOW: {
    about:
      "private addresses and ranges that [webhooks](../guides/webhooks.md), [notifications](../guides/notifications.md), push services and the MCP servers of members may use, like `10.0.0.0/8`, separated by commas. Dev mode adds loopback",
  },
  INTEGRATION_NETWORKS: { about: "the same for [integrations](../guides/integrations.md) and [repositories](../guides/repositories.md)" },
  SIGN_IN_PROVIDER_NETWORKS: {
    about: "the same for metadata documents of MCP clients, and for providers of [single sign-on](../operate/sign-in.md#single-sign-on)",
  },
} as const;

const RATE_LIMITS = {
  RATE_LIMIT_READ: {
    ifUnset: "30,000 in production",
    about:
      "REST requests that read, per minute for each user and each API key. Responses name the limit in `RateLimit-Policy` and the remainder in `RateLimit`. Further requests fail with 429 and `Retry-After`. Each variable replaces only the [default](../guides/access.md#rate-limits) of its own class",
  },
  RATE_LIMIT_WRITE: { ifUnset: "12,000 in production", about: "the same for requests that write" },
  RATE_LIMIT_EXPENSIVE: {
    ifUnset: "1,200 in production",
    about: "the same for requests that take much longer than others, such as exports",
  },
  ROOMS_PER_HOUR: {
    ifUnset: "the [limit](limits.md) `roomsPerHour`",
    about: "[rooms](../guides/rooms.md) that a user can create within an hour",
  },
} as const;

const SIGN_IN = {
  IDENTITY: {
    ifUnset: "`builtin` in production without `AUTH_URL`, else `off`",
    about: "whether the gateway has [built-in accounts](../operate/sign-in.md#built-in-accounts)",
  },
  SIGN_UP: {
    default: "invited",
    about:
      "who can create a built-in account. With `open`, everybody can, and joins the tenant `main` after confirming their email address. That requires `SMTP_URL`",
  },
  SIGN_IN_GITHUB_CLIENT_ID: {
    about: "client ID of the OAuth app by which people [sign in with GitHub](../operate/sign-in.md#github-google-and-microsoft)",
  },
  SIGN_IN_GITHUB_CLIENT_SECRET: { about: "its client secret" },
  SIGN_IN_GOOGLE_CLIENT_ID: { about: "the same for Google" },
  SIGN_IN_GOOGLE_CLIENT_SECRET: { about: "its client secret" },
  SIGN_IN_MICROSOFT_CLIENT_ID: { about: "the same for Microsoft" },
  SIGN_IN_MICROSOFT_CLIENT_SECRET: { about: "its client secret" },
  SIGN_IN_MICROSOFT_DIRECTORY: {
    default: "common",
    about:
      "Microsoft accounts that can sign in: those of the directory with this ID, of all `organizations`, personal ones (`consumers`), or all (`common`)",
  },
  AUTO_JOIN_ROLE: {
    default: "member",
    about:
      "predefined or custom role of a user with a valid token who is not yet a member of the tenant; `none` rejects them. The first user of a tenant becomes its owner",
  },
  OPERATORS: {
    ifUnset: "the developer in dev mode",
    about: "IDs of the users who [manage tenants](../operate/tenants.md), separated by commas",
  },
} as const;

const EXTERNAL_PROVIDER = {
  AUTH_URL: {
    about:
      "[issuer of the tokens](../operate/sign-in.md#external-identity-provider), or [several](../operate/sign-in.md#several-issuers). Its keys are found by OpenID Connect discovery, else at `/.well-known/jwks.json` below it",
  },
  JWKS_URL: { about: "address of the issuer's keys, if they are at neither place" },
  AUTH_AUDIENCE: {
    about:
      "accepted `aud` values, separated by commas; `*` accepts any. Required with `AUTH_URL`, unless an earlier release has stored an audience. The MCP endpoint also accepts [tokens for its own URL](../operate/sign-in.md#mcp-clients)",
  },
  AUTH_TENANT_CLAIM: { default: "tenant_id", about: "claim that holds the tenant" },
  AUTH_EMAIL_CLAIM: { default: "email", about: "claim that holds the email address" },
  AUTH_TENANT: { about: "tenant of all users, for installations with a single tenant. Tokens then need no tenant claim" },
  AUTH_TENANTS: {
    default: "*",
    about: "tenants whose users the issuer may authenticate, separated by commas. Required with several issuers",
  },
  AUTH_CLIENT_ID: {
    about: "client ID for [sign-in to the console](../operate/sign-in.md#sign-in-to-the-console). Without it, the console asks for a token",
  },
  AUTH_SCOPE: { default: "openid profile email", about: "scopes that the console and MCP clients request" },
} as const;

const AGENTS = {
  AGENTS_FILE: { about: "JSON file with the [agent catalogue](../guides/agents.md)" },
  MAX_RUNNING_AGENTS: {
    ifUnset: "one for each 512 MiB of memory beyond 1 GiB, at least 2",
    about: "maximum number of [agent programs that run](../operate/service.md#limit-on-running-agents) on this gateway",
  },
  ANTHROPIC_API_KEY: {
    about:
      "adds the agent [`assistant`](../guides/models.md#use-a-language-model) with a model of Anthropic; [beside `AGENTS_FILE`](../guides/models.md#the-assistant-beside-an-agents-file) only if it was offered before",
  },
  ANTHROPIC_BASE_URL: {
    about: "address for agent programs such as Claude Code. `assistant` does not use it, and is then never the default reviewer",
  },
  OPENAI_API_KEY: { about: "the same with a model of OpenAI. Of these two keys and `OLLAMA_HOST`, the first in this table counts" },
  OPENAI_BASE_URL: {
    about: "with `ASSISTANT_PROVIDER=openai`: base URL of another server for `OPENAI_API_KEY`, with the Responses API or chat completions",
  },
  OLLAMA_HOST: { about: "the same with the models of this Ollama server, like `127.0.0.1:11434`" },
  GEMINI_API_KEY: { about: "key for `ASSISTANT_PROVIDER=gemini`" },
  GOOGLE_GENERATIVE_AI_API_KEY: { about: "another name of `GEMINI_API_KEY`" },
  AZURE_OPENAI_API_KEY: { about: "key for `ASSISTANT_PROVIDER=azure`" },
  AZURE_OPENAI_ENDPOINT: { about: "address of the Azure resource, like `https://example.openai.azure.com`" },
  OPENROUTER_API_KEY: { about: "key for `ASSISTANT_PROVIDER=openrouter`" },
  ASSISTANT_PROVIDER: {
    ifUnset: "the first of Anthropic, OpenAI and Ollama whose variable is set",
    about:
      "[provider](../guides/models.md#providers) of `assistant`: `anthropic`, `openai`, `ollama`, `gemini`, `azure` or `openrouter`; `none` for no assistant",
  },
  ASSISTANT_MODEL: { ifUnset: "depends on the provider", about: "model of `assistant`; on Azure, the name of its deployment" },
  PODIUM_URL: { about: "base URL of [Podium](../guides/agents.md#agents-on-podium), a service that runs agents on other machines" },
  PODIUM_API_KEY: { about: "key for `PODIUM_URL`" },
  CREDIT_GRANTS: {
    ifUnset: "`tenant` in dev mode, else `operator`",
    about: "who grants [credits](../guides/billing.md): only operators, or also the owners and billing administrators of a tenant",
  },
} as const;

const SANDBOX = {
  SANDBOX: {
    ifUnset: "`off` in dev mode, else `auto`",
    about:
      "whether the programs of sessions run in [sandboxes](../operate/sandbox.md): `auto`, `required` or `off`. Where no sandbox is possible, `required` stops the gateway, and `auto` rejects programs except in dev mode. With `off`, the other variables of this table are rejected",
  },
  SANDBOX_COMMAND: {
    ifUnset: "bubblewrap",
    about:
      "command line that starts a sandbox, like `podman run -i …`. Quote words as in a shell; nothing is expanded. See [its placeholders](../operate/sandbox.md#other-launchers). Without those for mounts, sessions have no terminals and share no package caches, and commands run in `sh`. The demonstration agent needs Node.js at `{node}`. Streaming takes less CPU time if the image has `sh`, `cat` and a private `/dev/shm`, and the gateway can open the container's files through `/proc`",
  },
  SANDBOX_HOSTS: {
    ifUnset: "`public`",
    about:
      "hosts that sessions may reach, separated by commas: `public`, names, `*.example.com`, addresses and ranges, each with an optional `:port`. `none` permits none, and `host` shares the machine's network. [Details](../../generated/reference/gateway/types.md#agentsandboxsettings)",
  },
  SANDBOX_GRANTABLE_HOSTS: {
    default: "none",
    about: "further hosts that members may permit for a session or a repository, written as in `SANDBOX_HOSTS`",
  },
  SANDBOX_READ: { about: "further files and folders that sessions may read, as absolute paths separated by commas" },
  SANDBOX_PROCESSES: { default: "1024", about: "maximum number of processes and threads of a session" },
  SANDBOX_MEMORY: { default: "4GiB", about: "maximum memory of a session" },
  SANDBOX_DISK_RESERVE: { ifUnset: "1GiB, at most 10 % of the file system", about: "disk space that sessions must leave free" },
} as const;

const NOTIFICATIONS = {
  SMTP_URL: {
    about:
      "email server for [notifications](../guides/notifications.md), [invitations](../guides/access.md#members) and password resets, like `smtps://user:password@mail.example.com`. Requires `PUBLIC_URL`",
  },
  MAIL_FROM: { ifUnset: "`no-reply` at the host of `PUBLIC_URL`", about: "sender of emails" },
  REMINDER_SECONDS: { default: "30", about: "time after which the gateway notifies somebody of an unanswered request or a failed turn" },
} as const;

const CONTENT = {
  OBJECTS_URL: {
    about:
      "[S3 bucket](../guides/files.md#store-files-in-s3) for uploaded files, and for all files of a cluster without `FILES_DIR`, like `s3://KEY:SECRET@bucket/prefix?endpoint=https://s3.example.com`. Without it, they are in the data folder",
  },
  AWS_REGION: { default: "us-east-1", about: "region of that bucket, unless its URL names one" },
  MAX_FILE_QUOTA: { about: "largest [file quota](../guides/files.md#quota) that a tenant can have, like `20GiB`" },
  EMBEDDING_URL: {
    about:
      "base URL of an API with OpenAI's `/embeddings` for [semantic search](../guides/search.md#semantic-search), like `http://127.0.0.1:11434/v1`",
  },
  EMBEDDING_MODEL: { about: "model at `EMBEDDING_URL`" },
  EMBEDDING_API_KEY: { about: "key for `EMBEDDING_URL`" },
  ROOMS_FILE: { about: "JSON file with [predefined rooms](../guides/rooms.md#predefined-rooms)" },
} as const;

const CONFIGURATION_STORE = {
  CONCORDANCE_URL: {
    about:
      "nodes of [Concordance](../../concordance/README.md) as `http://host:port` or `https://host:port`, separated by commas. Without it, the gateway runs a node in `DATA_DIR/concordance` from first use until shutdown, or with `DATABASE_URL` uses that database",
  },
  CONCORDANCE_TLS_CA: {
    ifUnset: "those of Node.js",
    about: "PEM file with the authorities of the nodes of `CONCORDANCE_URL`. It turns on TLS, and is read again for new connections",
  },
  CONCORDANCE_API_KEY: { default: "dev", about: "full key for `CONCORDANCE_URL`. Production rejects the default" },
  CONCORDANCE_AGENT_API_KEY: {
    about:
      "read-only key of that store. The gateway only checks that it differs from the full key and, in production, from the development keys; agents never receive it",
  },
} as const;

const CLUSTER = {
  DATABASE_URL: {
    about:
      "PostgreSQL database of a [cluster](../operate/cluster.md), like `postgres://user:password@db.example.com/diminuendo`. Percent-encode `/ ? # % @` in user and password. The other variables of this table apply only with it",
  },
  DATABASE_PASSWORD_FILE: {
    about:
      "file whose only line is the password, which `DATABASE_URL` must then omit. It is read for each connection, so the password can be [rotated](../operate/cluster.md#rotate-the-password) without a restart. Spaces are part of the password. While the file is outdated, work that needs a new connection waits, and a gateway that loses all its connections is taken over",
  },
  DATABASE_SCHEMA: {
    ifUnset: "from the role's `search_path`",
    about:
      "[schema](../operate/database.md#role-and-schema) for the tables of this cluster. The first gateway creates it if it is missing. Without it, or with `public`, accounts are in the schema `identity` if the role can use or create that",
  },
  DATABASE_LISTEN_URL: {
    about: "direct address of the same database for notifications, if `DATABASE_URL` leads to a [pooler](../operate/database.md#poolers)",
  },
  PGSSLMODE: {
    ifUnset: "`prefer`",
    about:
      "[`sslmode`](../operate/database.md#tls) for a URL that has none. Unlike in `psql`, a URL with `ssl=true`, `sslrootcert` or `sslcert` means `verify-full`, and a named file that is missing is an error. `sslcrl`, `sslpassword` and `channel_binding=require` work as there. Files are read for each connection, and default to those in `~/.postgresql/`",
  },
  PGSSLROOTCERT: {
    about:
      "`sslrootcert` for a URL that has none: file with the authorities of the database's certificate. Without one, `verify-ca` and `verify-full` trust those of Node.js, the system and `NODE_EXTRA_CA_CERTS`, and both verify the host name",
  },
  PGSSLCERT: { about: "`sslcert` for a URL that has none: file with the client certificate" },
  PGSSLKEY: { about: "`sslkey` for a URL that has none: file with the key of the client certificate" },
  FILES_DIR: {
    about:
      "folder that all gateways share, for workspaces and uploaded files. Without it, all files are in [the bucket](../operate/workers.md) of `OBJECTS_URL`. The folder needs hard links, and must not cache missing files (NFS: `lookupcache=positive`). Its speed limits that of the agents. Let gateways write to it, but not to the folder on which it is mounted",
  },
  PEER_KEY: { about: "secret of at least 32 characters with which gateways authenticate to each other. Required outside of dev mode" },
  PEER_HOST: { ifUnset: "`HOST`", about: "address to listen on for other gateways" },
  PEER_PORT: { default: "0", about: "port for other gateways; 0 selects a free one" },
  PEER_URL: {
    ifUnset: "from `PEER_HOST` and `PEER_PORT`",
    about: "URL at which other gateways reach this one, like `http://10.0.0.7:8081`. Set `PEER_PORT` with it",
  },
  GATEWAY_ROLE: {
    default: "all",
    about: "[`front`](../operate/workers.md#roles) only serves clients, `worker` only runs sessions, `all` does both",
  },
  WORKER_LABELS: { about: "comma-separated [labels](../operate/workers.md#placement) that agents and repositories can require" },
  TAKEOVER_TIME: {
    default: "6000",
    about:
      "time in ms without a heartbeat after which the others take over from this gateway. Without their gateway, agents work for two thirds of this time, and are then suspended. If another gateway takes over, their turns end with `GATEWAY_RESTARTED`, and the next gateway on their machine kills them; otherwise they are killed after 100 times this time at the latest. A turn whose agent had not begun to start also ends with that error. Requests for its sessions wait 4 seconds longer than this, but 10 to 25 seconds, and then fail with `OWNER_UNAVAILABLE`",
  },
  DRAIN_DELAY: {
    default: "3000",
    about: "time in ms for which a draining gateway still serves while `/ready` fails, so that load balancers notice it",
  },
} as const;

const MONITORING = {
  LOG_LEVEL: { default: "info", about: "`trace`, `debug`, `info`, `warn`, `error`, `fatal` or `silent`" },
  OTEL_EXPORTER_OTLP_ENDPOINT: {
    about:
      "collector that receives traces, metrics and logs over HTTP. [Monitoring](../operate/monitoring.md#opentelemetry) lists the other standard variables of OpenTelemetry",
  },
  OTEL_SERVICE_NAME: { ifUnset: "`service.name` in `OTEL_RESOURCE_ATTRIBUTES`, else diminuendo", about: "service name in telemetry data" },
} as const;

/** The variables, by heading of the reference page. */
export const VARIABLE_GROUPS = {
  Process: PROCESS,
  Network: NETWORK,
  "Rate limits": RATE_LIMITS,
  "Sign-in": SIGN_IN,
  "External identity provider": EXTERNAL_PROVIDER,
  Agents: AGENTS,
  Sandboxes: SANDBOX,
  "Email and notifications": NOTIFICATIONS,
  "Files, search and rooms": CONTENT,
  "Configuration store": CONFIGURATION_STORE,
  Cluster: CLUSTER,
  Monitoring: MONITORING,
} as const satisfies Record<string, Record<string, VariableDefinition>>;

type Groups = typeof VARIABLE_GROUPS;
export type VariableName = { [Heading in keyof Groups]: keyof Groups[Heading] }[keyof Groups];

/** All variables, by name. */
export const VARIABLES: Readonly<Record<VariableName, VariableDefinition>> = Object.assign({}, ...Object.values(VARIABLE_GROUPS));
