// Generated from spec/main.tsp by `npm run generate`. Do not edit.

/** Constraints of text types. Patterns are for `RegExp`, lengths are in code points. */
export const SCALARS = {
  /** IP address, or a range in CIDR notation, for example `203.0.113.7`, `10.0.0.0/8` or `2001:db8::/32`. */
  AddressRange: { pattern: "^[0-9A-Fa-f.:]+(/[0-9]{1,3})?$", minLength: 2, maxLength: 64 },
  /** Name of a language model, as its endpoint knows it. */
  AgentModelName: { minLength: 1, maxLength: 200 },
  /** Value of a key or token that an agent receives. */
  AgentSecret: { maxLength: 16384 },
  /** Display name of an agent. */
  AgentTitle: { minLength: 1, maxLength: 200 },
  /** Agent type: the name of an entry in the agent catalogue. */
  AgentType: { pattern: "^[a-z0-9][a-z0-9._-]*$", minLength: 1, maxLength: 64 },
  /** An argument, or the value of a variable or key, of an agent that a tenant adds. */
  AgentValue: { maxLength: 16384 },
  /** ID of an API key, assigned by the gateway. It is also the part of the key after `dim_`, by which people recognize it. */
  ApiKeyId: { pattern: "^[a-z0-9]{8}$" },
  /** Name of an API key, which describes its purpose. */
  ApiKeyName: { minLength: 1, maxLength: 200 },
  /** ID of an automation, assigned by the gateway. */
  AutomationId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Name of an automation. */
  AutomationName: { minLength: 1, maxLength: 200 },
  /** ID of a run of an automation, assigned by the gateway. */
  AutomationRunId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Base64 (RFC 4648, section 4) with padding. Empty if there are no bytes. */
  Base64: { pattern: "^(?:[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/])*(?:[A-Za-z0-9+/][A-Za-z0-9+/]==|[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/]=)?$" },
  /**
   * Name of a branch with placeholders. `{user}` is the part of the creator's email address before the `@`, `{slug}` words of the session's
   * name or task, and `{id}` the first 8 characters of its ID.
   */
  BranchPattern: { minLength: 1, maxLength: 100 },
  /** A path, or a pattern as in `.gitignore`, for tests or their settings. */
  ChangeableTests: { minLength: 1, maxLength: 500 },
  /** Name of a check of a pull request. */
  CheckName: { maxLength: 1000 },
  /** Event ID chosen by the sender, to make a retry safe. Within `roomRetention`, a room takes one event of a sender for each value. */
  ClientEventId: { pattern: "^[ -~]*$", minLength: 1, maxLength: 64 },
  /** ID by which an application is registered at an issuer. */
  ClientId: { minLength: 1, maxLength: 500 },
  /** Turn ID chosen by the client, to make a retry safe. A session runs at most one turn for each value. */
  ClientTurnId: { minLength: 1, maxLength: 64 },
  /** Command for the shell. A blank one means none. */
  CommandOrBlank: { maxLength: 4000 },
  /** Name of a company on the sign-in page, for example `Acme`. */
  CompanyName: { minLength: 1, maxLength: 100 },
  /** ID of a comparison, assigned by the gateway. */
  ComparisonId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Files in a comparison: `base` for those before the task, or the session ID of an attempt. */
  ComparisonSide: { pattern: "^(base|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$" },
  /** Text that a field of a request may have. */
  ConditionValue: { maxLength: 200 },
  /**
   * Key of an entry within its scope: 1 to 512 bytes of UTF-8 without control characters or unpaired surrogates, but not `.` or
   * `..`. The keys `project` in the scope `project` and `device` in the scope `device` can be written only over REST.
   */
  ConfigKey: { pattern: "^(?!\\.{1,2}$)[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$", minLength: 1, maxLength: 512, maxBytes: 512 },
  /** Prefix of a key. Empty for all keys. At most 512 bytes. */
  ConfigKeyPrefix: { pattern: "^[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$", maxLength: 512, maxBytes: 512 },
  /** SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits. */
  ContentHash: { pattern: "^[0-9a-f]{64}$" },
  /** Summary of the earlier work that the agent of a new conversation receives. */
  ConversationSummary: { minLength: 1, maxLength: 20000 },
  /** Pattern of files, written like a line of `.gitignore`. */
  CopyFilePattern: { minLength: 1, maxLength: 500 },
  /** Name of a credential, and of the environment variable by which agents receive it. */
  CredentialName: { pattern: "^[A-Za-z_][A-Za-z0-9_]*$", minLength: 1, maxLength: 100 },
  /** Positive amount of credits, exact to a millionth. */
  CreditAmount: { pattern: "^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$" },
  /**
   * Cron pattern with five fields: minute, hour, day of the month, month, day of the week. For example, `0 9 * * MON-FRI` is 9:00 on
   * weekdays.
   */
  CronPattern: { minLength: 1, maxLength: 200 },
  /** Opaque pagination cursor. Pass it back unchanged. */
  Cursor: { minLength: 1, maxLength: 512 },
  /** Day in UTC, for example `2026-12-24`. */
  Day: { pattern: "^\\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\\d|3[01])$" },
  /** Amount of money or credits as a decimal number. Sent as a string to avoid rounding errors. */
  Decimal: { pattern: "^-?\\d{1,18}(\\.\\d{1,18})?$" },
  /** Device ID, chosen by the client. Unique among the devices of a user. */
  DeviceId: { pattern: "^[A-Za-z0-9][A-Za-z0-9:._@|-]*$", minLength: 1, maxLength: 128 },
  /** ID of a discard, assigned by the gateway. */
  DiscardId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Email address. */
  EmailAddress: { pattern: "^[^@\\s]+@[^@\\s]+$", maxLength: 320 },
  /** Name of a key that encrypts secrets. */
  EncryptionKeyId: { minLength: 1, maxLength: 64 },
  /** Prefix of entry types, for example `turn.failed`, or `session.` for everything that happens to sessions. */
  EntryTypePrefix: { pattern: "^[a-z][a-z0-9_.]{0,99}$" },
  /**
   * Identifies an incarnation of a session's log. Restoring a log from a backup or forking it creates a new epoch, and so does a crash of
   * the machine that may have lost events.
   *
   * By default, a power cut loses no event. With `DATA_SYNC=interval`, clients may have seen events whose numbers are then assigned again.
   * Every session and room that was opened since the gateway's last start then gets a new epoch. A mere `kill -9` does not cause that.
   *
   * - A client that resumes with the old epoch gets `resume: "reset"` and all events.
   * - A client that joins or streams with only `afterSeq` or `Last-Event-ID` gets the same whenever that number is beyond the last event that
   * survived, also on later reconnects. So always send `epoch`.
   * - A request for a page of JSON gets the events after `afterSeq`. Compare the `epoch` of the page.
   * - A reader of the journal whose entry was lost gets `COMPACTED`.
   */
  Epoch: { minLength: 1, maxLength: 64 },
  /** Human-readable error message. Never contains a stack trace, a server path or a secret. */
  ErrorMessage: { maxLength: 500 },
  /** ID of a thread or failed check of a pull request. It changes with the content, for example with a reply. */
  FeedbackId: { pattern: "^[0-9a-f]{12}$" },
  /** ID of an uploaded file, assigned by the gateway. */
  FileId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Name of a flag, for example `new-editor`. */
  FlagName: { pattern: "^[a-z][a-z0-9._-]{0,63}$" },
  /** ID of a gateway. Each start of its process has a new one. */
  GatewayId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** User name of an account in `gh`. */
  GhAccount: { pattern: "^[A-Za-z0-9_][A-Za-z0-9_.-]*$", maxLength: 100 },
  /** Name of a filter of git, as in `filter=NAME` of `.gitattributes`. */
  GitFilterName: { pattern: "^[^\\u0000-\\u0020\\u007f]+$", maxLength: 100 },
  /** Full hash of a commit or tree. */
  GitObjectId: { pattern: "^[0-9a-f]{40}$" },
  /** Name of a branch or tag. */
  GitReference: { pattern: "^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$", minLength: 1, maxLength: 250 },
  /** Name of a label at GitHub, without commas and control characters. */
  GithubLabel: { pattern: "^[^,\\s\\x00-\\x1f]([^,\\x00-\\x1f]*[^,\\s\\x00-\\x1f])?$", minLength: 1, maxLength: 50 },
  /** Name of an account at GitHub. */
  GithubLogin: { minLength: 1, maxLength: 100 },
  /** Text in Markdown. */
  GithubText: { maxLength: 65536 },
  /** Title of an issue or pull request. */
  GithubTitle: { minLength: 1, maxLength: 256 },
  /** One name or address with its port, such as `registry.example.com:443`. */
  HostAndPort: { minLength: 1, maxLength: 300 },
  /** Entry as in `SANDBOX_HOSTS`: `public`, a name, `*.example.com`, an address or a range, each with an optional `:port`. */
  HostEntry: { minLength: 1, maxLength: 300 },
  /** ID of an item of an inbox, assigned by the gateway. */
  InboxItemId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** ISO 8601 timestamp in UTC with milliseconds, for example `2026-01-31T12:00:00.000Z`. */
  Instant: { pattern: "^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$" },
  /** Name of a service that tenants can connect, for example `github`. */
  IntegrationName: { pattern: "^[a-z][a-z0-9_-]*$", minLength: 1, maxLength: 64 },
  /** Secret of a connection. It is stored encrypted and never returned. */
  IntegrationSecret: { minLength: 1, maxLength: 2000 },
  /** ID of an invitation, assigned by the gateway. */
  InvitationId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** HTTP URL of an OpenID Connect issuer, without query and fragment. */
  IssuerUrl: { pattern: "^https?://[^\\s?#]+$", maxLength: 500 },
  /** ID of a job, assigned by the gateway. */
  JobId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Kind of work of a job, for example `webhook.deliver`. New versions of the gateway add types. */
  JobType: { pattern: "^[a-z_]{1,50}[.][a-z_]{1,49}$" },
  /**
   * Position in a journal: the `sequence` of an entry, and after a colon its `id`. The `id` can be omitted. With it, the gateway notices that
   * another entry has this number, because the journal was restored from a backup. 0 is the position before the oldest entry.
   */
  JournalPosition: { pattern: "^[0-9]{1,16}(:[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12})?$" },
  /** ID of a landing, assigned by the gateway. */
  LandingId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Name that groups the landings of one plan: one line, without spaces at its ends. */
  LandingJob: { pattern: "^\\S(.*\\S)?$", minLength: 1, maxLength: 200 },
  /** Prompt for work that is approved in advance. */
  LandingTask: { minLength: 1, maxLength: 50000 },
  /** Name of a limit of a subscription, as its agent reports it. */
  LimitName: { maxLength: 100 },
  /** Name of a label or a state in Linear. */
  LinearName: { minLength: 1, maxLength: 100 },
  /** Name of an MCP server. Agents use it as the prefix of the server's tools. */
  McpServerName: { pattern: "^[A-Za-z0-9][A-Za-z0-9_-]*$", minLength: 1, maxLength: 64 },
  /** An argument, or the value of a variable or header, of an MCP server. It is stored encrypted and never returned. */
  McpServerValue: { maxLength: 16384 },
  /** ID of an answer that can be chosen. Unique within the question or permission request. */
  OptionId: { minLength: 1, maxLength: 128 },
  /** Text value of an agent's option. */
  OptionValue: { maxLength: 4096 },
  /** ID of a paired device. */
  PairedDeviceId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Part of a path. A path matches if it contains these characters in this order, in upper or lower case. */
  PathQuery: { maxLength: 256 },
  /** ID of a process that the gateway runs for a session. */
  ProcessId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Exact version of an agent program's package, for example `1.2.3`. */
  ProgramVersion: { pattern: "^[0-9]+\\.[0-9]+\\.[0-9]+(-[0-9A-Za-z.-]+)?$", maxLength: 64 },
  /** Project ID, assigned by the gateway. */
  ProjectId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Display name of a project. */
  ProjectName: { minLength: 1, maxLength: 200 },
  /** Text that a user sends to an agent. */
  Prompt: { minLength: 1, maxLength: 100000 },
  /**
   * Prompt of each run. Placeholders are replaced with data of the trigger, always as plain text: `{{time}}` with the planned time,
   * `{{event.subject}}` with a field of the journal's entry, `{{body.issue.title}}` with a field of a webhook's body.
   */
  PromptTemplate: { minLength: 1, maxLength: 100000 },
  /** URL of the page of a pull request. */
  PullRequestPage: { pattern: "^https?://\\S+$", maxLength: 2000 },
  /** Correlation ID chosen by the client. */
  Ref: { minLength: 1, maxLength: 64 },
  /** Web address of a remote, such as `https://github.com/acme/shop`. */
  RemoteAddress: { minLength: 1, maxLength: 4096 },
  /** ID of a registered repository, assigned by the gateway. */
  RepositoryId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Name of a repository at GitHub. */
  RepositoryName: { pattern: "^(?!\\.\\.?$)[A-Za-z0-9._-]+$", minLength: 1, maxLength: 100 },
  /** Owner of a repository at GitHub: a user or an organization. */
  RepositoryOwner: { pattern: "^[A-Za-z0-9][A-Za-z0-9_-]*$", minLength: 1, maxLength: 100 },
  /** Display name of a repository. */
  RepositoryTitle: { minLength: 1, maxLength: 200 },
  /** ID of a question or permission request from an agent. Unique within the session. */
  RequestId: { minLength: 1, maxLength: 128 },
  /** ID of a review, assigned by the gateway. */
  ReviewId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Text of a user that accompanies a review or its findings. */
  ReviewNote: { minLength: 1, maxLength: 10000 },
  /** Name of an account at the server of a repository, or `ORGANIZATION/TEAM`. */
  ReviewerName: { pattern: "^[^\\s/]+(/[^\\s/]+)?$", maxLength: 255 },
  /**
   * Time in any form of RFC 3339, for example `2026-01-31T12:00:00Z` or `2026-01-31T13:00:00.123456+01:00`. Digits beyond milliseconds are
   * dropped.
   */
  Rfc3339Time: { pattern: "^\\d{4}-\\d{2}-\\d{2}[Tt ]\\d{2}:\\d{2}:\\d{2}(\\.\\d+)?([Zz]|[+ -]\\d{2}:\\d{2})$" },
  /** Name of a role: a predefined one, such as `member`, or a custom one. */
  RoleName: { pattern: "^[a-z][a-z0-9_-]*$", minLength: 1, maxLength: 64 },
  /**
   * ID of a room, or `inbox:` and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all
   * members send events of any name to it without joining. It stores the last 100.
   */
  RoomAddress: { pattern: "^([a-z0-9._-]*|inbox:.+)$", minLength: 1, maxLength: 261 },
  /** Description of the purpose of a room or an event. */
  RoomDescription: { maxLength: 2000 },
  /** Name of an event in a room, or `*` for any. */
  RoomEventFilter: { pattern: "^(\\*|[A-Za-z0-9._:/-]*)$", minLength: 1, maxLength: 64 },
  /** Name of an event in a room. */
  RoomEventName: { pattern: "^[A-Za-z0-9._:/-]*$", minLength: 1, maxLength: 64 },
  /** ID of a room, chosen by its creator and unique within the tenant. `.` and `..` are not allowed. */
  RoomId: { pattern: "^[a-z0-9._-]*$", minLength: 1, maxLength: 64 },
  /** Display name of a room. */
  RoomName: { minLength: 1, maxLength: 200 },
  /**
   * Words that all have to occur, regardless of case and accents. A word also matches as the prefix of a longer one from two characters
   * on, and any part of it from three. It matches other forms with the same stem, unless it is part of a path or of a name in code. Words in
   * double quotes match only as a whole and in this order. Other punctuation separates words; invisible characters are ignored.
   */
  SearchQuery: { minLength: 1, maxLength: 256 },
  /** Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist. */
  SessionId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Instructions that the agent of a session receives. */
  SessionInstructions: { minLength: 1, maxLength: 20000 },
  /** Display name of a session. */
  SessionName: { minLength: 1, maxLength: 200 },
  /** Command for the shell. */
  SetupCommand: { minLength: 1, maxLength: 4000 },
  /**
   * A way to sign in: `password`, `passkey`, `sso` for the provider of a tenant, `github`, `google`, `microsoft`, `device` for a command
   * line that another sign-in has approved, or `application` for a client of MCP that it has allowed. Later versions may add others.
   */
  SignInMethod: { maxLength: 64 },
  /** Name of a single sign-on provider, chosen by the caller. Part of its redirect URL. */
  SignInProviderName: { pattern: "^[a-z][a-z0-9_-]*$", minLength: 1, maxLength: 64 },
  /** ID of a skill, assigned by the gateway. */
  SkillId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Name of a skill: `name` in its `SKILL.md`, and the name of its folder. */
  SkillName: { pattern: "^[a-z0-9]+(-[a-z0-9]+)*$", minLength: 1, maxLength: 64 },
  /** A correction that the gateway has made in a skill, as a sentence for people. */
  SkillWarning: { minLength: 1, maxLength: 500 },
  /** Name of a step, by which other steps refer to it. */
  StepName: { pattern: "^[a-z][a-z0-9_]{0,39}$" },
  /**
   * Tenant ID: the claim `tenant_id` of the access token. It is also the name of a folder on disk, so a token with any other
   * characters fails with `AUTH_FAILED`.
   */
  TenantId: { pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$" },
  /** Display name of a tenant. It has no control characters, and no white space at its ends. */
  TenantName: { pattern: "^[^\\x00-\\x20\\x7f-\\x9f]([^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\x9f])?$", minLength: 1, maxLength: 100 },
  /** Text about a tenant that only operators see, for example the reason of a suspension. */
  TenantNote: { maxLength: 2000 },
  /** ID of a test run, unique within its comparison. */
  TestRunId: { minLength: 1, maxLength: 200 },
  /** Time of a day, for example `22:00`. */
  TimeOfDay: { pattern: "^([01]\\d|2[0-3]):[0-5]\\d$" },
  /** Name of a time zone in the IANA database, for example `Europe/Vienna`. */
  TimeZone: { pattern: "^[A-Z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$", maxLength: 64 },
  /** Tool call ID. Unique within the turn. */
  ToolCallId: { minLength: 1, maxLength: 256 },
  /** Turn ID, assigned by the gateway. */
  TurnId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** User ID: the claim `sub` of the access token. A REST request that names a member can have their email address in its place. */
  UserId: { minLength: 1, maxLength: 255 },
  /** UUID in its text form with hyphens. */
  Uuid: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** ID of a visitor in your application. Others in their rooms see it, and the journal records it with a revocation. */
  VisitorId: { pattern: "^[A-Za-z0-9._:@|+-]*$", minLength: 1, maxLength: 128 },
  /** ID of a delivery, assigned by the gateway. */
  WebhookDeliveryId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Description of the purpose of a webhook. */
  WebhookDescription: { minLength: 1, maxLength: 500 },
  /** ID of a webhook, assigned by the gateway. */
  WebhookId: { pattern: "^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$" },
  /** Secret with which a service signs its requests. It is stored encrypted and never returned. */
  WebhookSecret: { minLength: 1, maxLength: 2000 },
  /** URL that receives POST requests, without a user name and fragment. */
  WebhookUrl: { pattern: "^https?://[^\\s/?#@]+([/?][^\\s#]*)?$", maxLength: 2000 },
  /** Property of a worker in a cluster, for example `gpu` or `zone=eu`. */
  WorkerLabel: { pattern: "^[a-z0-9][a-z0-9._=-]*$", maxLength: 63 },
  /**
   * Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the
   * path is absolute, contains a `..` segment or NUL, or leads out of the workspace through a symlink.
   */
  WorkspacePath: { maxLength: 4096 },
} as const;
