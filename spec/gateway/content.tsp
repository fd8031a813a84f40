namespace Diminuendo;

/** A file sent with a prompt, including its content. */
model InlineAttachment {
  /** File name. */
  @minLength(1)
  @maxLength(255)
  name: string;

  /** Media type, for example `image/png`. */
  @minLength(1)
  @maxLength(127)
  mimeType: string;

  /** Content of the file, in base64. */
  data: Base64;
}

/**
 * A previously uploaded file sent with a prompt. The turn fails with `FILE_NOT_FOUND` if the file does not exist. The session keeps its
 * own copy, so the uploaded file can be deleted afterwards.
 */
model FileAttachment {
  /** File name. By default that of the uploaded file. */
  @minLength(1)
  @maxLength(255)
  name?: string;

  /** Media type, for example `image/png`. By default that of the uploaded file. */
  @minLength(1)
  @maxLength(127)
  mimeType?: string;

  /** ID of the uploaded file. */
  fileId: FileId;
}

/**
 * A file sent with a prompt.
 *
 * It becomes a file in the workspace's folder `attachments`. In its name, `_` replaces special characters. The name is shortened to 100
 * characters and 240 bytes, and gets a number if it is taken. If the agent accepts them, the prompt also contains PNG, JPEG, GIF and WebP
 * images, audio, and texts of up to 256 KiB. For other files, an agent program receives the path.
 */
union Attachment {
  inline: InlineAttachment,
  file: FileAttachment,
}

/** A step of the agent's plan. */
model PlanEntry {
  /** Description of the step. */
  content: string;

  /** Importance of the step. */
  priority: "high" | "medium" | "low";

  /** Progress of the step. */
  status: "pending" | "in_progress" | "completed";
}

/** A file, or a line of it, that a tool call works on. Editors use it to follow the agent. */
model ToolLocation {
  /** Path relative to the workspace, or absolute if the file is outside it. */
  path: string;

  /** Line number, starting at 1. */
  @minValue(1)
  line?: safeint;
}

/**
 * An image, a sound or another file that an agent shows or a user sends. The content is in `data` or, if it is too
 * large for an event, can be downloaded from `url`. Without content it is a link to a file of the workspace (`path`) or
 * to an external resource (`url`).
 */
model Media {
  /** Media type, for example `image/png`. */
  @minLength(1)
  @maxLength(255)
  mimeType: string;

  /** Content of the file, in base64. */
  data?: Base64;

  /**
   * Address of the file. A value that begins with `/` is a path of the gateway's REST API: append it to the gateway's
   * address. If `data` is present, the address that the content comes from.
   */
  url?: string;

  /** Path of the file, relative to the workspace. */
  path?: string;

  /** Display name. */
  name?: string;

  /** Size in bytes. */
  size?: Count;

  /** The uploaded file that a user sent. It may have been deleted since; the content above remains. */
  fileId?: FileId;
}

/** Text returned by a tool. */
model TextBlock {
  type: "text";

  /** The text. */
  text: string;

  /** Media that the tool returned. `text` describes it for clients that cannot display it. */
  media?: Media;
}

/**
 * A change to a file. The texts may be parts of the file.
 *
 * If the event would exceed `eventBytes`, they keep the changes with their context, and a line such as `[… 5000 unchanged characters …]`
 * replaces the rest. A change that is still too large loses its middle. Each text then has its own note, so the two always differ.
 */
model DiffBlock {
  type: "diff";

  /** Path of the file, relative to the workspace. */
  path: string;

  /** Text before the change; null if the file is new. */
  oldText: string | null;

  /** Text after the change. */
  newText: string;
}

/** Reference to a terminal. `terminal.stream` events carry its output. */
model TerminalBlock {
  type: "terminal";

  /** ID of the terminal, unique within the session. */
  terminalId: string;
}

/** Output of a tool for display. */
union ToolContent {
  text: TextBlock,
  diff: DiffBlock,
  terminal: TerminalBlock,
}

/** Category of a tool, for choosing an icon or applying a policy. */
enum ToolKind {
  read,
  edit,
  delete,
  move,
  search,
  execute,
  think,
  fetch,
  switch_mode,
  other,
}

/** A decision that a user can make about a permission request. */
model PermissionOption {
  optionId: OptionId;

  /** Label of the option. */
  name: string;

  /** Effect of the option: allow or reject, this time or always. */
  kind: "allow_once" | "allow_always" | "reject_once" | "reject_always";
}

/** An answer that a user can choose for a question. */
model QuestionOption {
  optionId: OptionId;

  /** Label of the option. */
  name: string;

  /** Explanation of the option. */
  description?: string;
}

/** A command that an agent understands. Send it as a prompt of the form `/name …`. */
model AgentCommand {
  /** Name of the command, without the slash. */
  @minLength(1)
  @maxLength(200)
  name: string;

  /** Explanation of the command. */
  description: string;

  /** Description of the text that the command expects after its name. */
  hint?: string;
}

/** A mode that an agent can work in. */
model SessionMode {
  /** ID of the mode. */
  @minLength(1)
  @maxLength(256)
  modeId: string;

  /** Label of the mode. */
  name: string;

  /** Explanation of the mode. */
  description?: string;
}

/** The modes that an agent can work in, and the current one. */
model SessionModes {
  /** The `modeId` of the current mode. */
  currentModeId: string;

  /** All modes of the agent. */
  available: SessionMode[];
}

/** A value that an option can have. */
model SessionOptionChoice {
  /** Value to set the option to. */
  value: string;

  /** Label of the choice. */
  name: string;

  /** Explanation of the choice. */
  description?: string;

  /** Group heading for this choice. */
  group?: string;
}

/** A configurable option of an agent, for example its model. */
model SessionOption {
  /** ID of the option. */
  @minLength(1)
  @maxLength(256)
  optionId: string;

  /** Label of the option. */
  name: string;

  /** Explanation of the option. */
  description?: string;

  /** Purpose of the option: `mode`, `model`, `model_config`, `thought_level`, or a custom name that begins with `_`. */
  category?: string;

  /** `select` for one of several `choices`, `boolean` for on or off. */
  kind: "select" | "boolean";

  /** Current value: the `value` of a choice for a `select`, else a boolean. */
  value: string | boolean;

  /** Possible values of a `select`. */
  choices?: SessionOptionChoice[];
}
