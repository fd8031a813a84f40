/** An operation of a batch. `cas` is the expected version of the entry; 0 means that it must not exist. */
export type Operation =
  | {
      readonly op: "set";
      readonly namespace: string;
      readonly key: string;
      /** JSON text. Stored unchanged and never parsed. */
      readonly value: string;
      readonly cas?: number | undefined;
      /** Unix milliseconds. May be in the past. */
      readonly expiresAt?: number | undefined;
    }
  | { readonly op: "delete"; readonly namespace: string; readonly key: string; readonly cas?: number | undefined }
  | { readonly op: "check"; readonly namespace: string; readonly key: string; readonly cas: number };

/**
 * A command for the state machine, stored as one log entry. Without operations it only advances the clock, so that entries
 * expire.
 */
export interface Command {
  /** The leader's time at the proposal, in Unix milliseconds. */
  readonly at: number;
  readonly actor: string;
  /** Applied in order and atomically. Each operation sees the effect of the ones before it. */
  readonly operations: readonly Operation[];
}

/** Length from which the text of a stored command is kept outside of the JavaScript heap. */
const LARGE_TEXT = 4096;

/** A command in its encoded form, as used in the log and between nodes. Caches the decoded form while it is needed. */
export class EncodedCommand {
  readonly text: string;
  #command: Command | null = null;

  /** @param text the `text` of another encoded command; validated only by `decode` */
  constructor(text: string) {
    this.text = text;
  }

  /**
   * Creates a command of a stored log. A log may be larger than the JavaScript heap, for example after the heap was made smaller, so
   * large texts are kept outside of it until they are used.
   */
  static stored(text: string): EncodedCommand {
    if (text.length <= LARGE_TEXT) return new EncodedCommand(text);
    const bytes = Buffer.from(text);
    return Object.defineProperty(new EncodedCommand(""), "text", { get: () => bytes.toString(), enumerable: true });
  }

  /**
   * @throws {TypeError} if a number is not a non-negative safe integer, or a text has a lone surrogate, which would not survive
   *   being written to a file
   */
  static of(command: Command): EncodedCommand {
    const encoded = new EncodedCommand(encodeCommand(command));
    encoded.#command = command;
    return encoded;
  }

  /** @throws {TypeError} with the reason, if the text is not a command */
  decode(): Command {
    this.#command ??= decodeCommand(this.text);
    return this.#command;
  }

  /** Drops the decoded form. Call it after applying the command, because the log may keep the text for a long time. */
  dropDecoded(): void {
    this.#command = null;
  }
}

/*
 * Encoding of a command: [at, actor, [operation…]]. An operation is ["set", namespace, key, cas, value, expiresAt], ["delete",
 * namespace, key, cas] or ["check", namespace, key, cas]. Omitted fields are null.
 *
 * A value is JSON text, encoded as a string within the JSON. It stays identical on every node and is neither parsed nor
 * serialized again. For 100 bytes this takes a third of the time of parsing it.
 */

function encodeCommand({ at, actor, operations }: Command): string {
  return JSON.stringify([integer(at, "at"), string(actor, "actor"), operations.map(encodeOperation)]);
}

function encodeOperation(operation: Operation): unknown[] {
  const { op, cas = null } = operation;
  const namespace = string(operation.namespace, "namespace");
  const key = string(operation.key, "key");
  if (op !== "set") return [op, namespace, key, integerOrNull(cas, "cas")];
  const { value, expiresAt = null } = operation;
  return [op, namespace, key, integerOrNull(cas, "cas"), string(value, "value"), integerOrNull(expiresAt, "expiresAt")];
}

function decodeCommand(text: string): Command {
  const fields = parsed(text);
  if (!Array.isArray(fields) || fields.length !== 3) throw new TypeError("Invalid command: expected an array of three.");
  const [at, actor, operations] = fields as [unknown, unknown, unknown];
  if (!Array.isArray(operations)) throw new TypeError("Invalid command: the operations are not an array.");
  return { at: integer(at, "at"), actor: string(actor, "actor"), operations: operations.map(decodeOperation) };
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new TypeError(`Invalid command: ${error instanceof Error ? error.message : String(error)}`);
  }
}

function decodeOperation(fields: unknown): Operation {
  if (!Array.isArray(fields)) throw new TypeError("Invalid command: an operation is not an array.");
  const [op] = fields as unknown[];
  const namespace = string(fields[1], "namespace");
  const key = string(fields[2], "key");
  const cas = integerOrNull(fields[3], "cas");
  if (op === "set" && fields.length === 6) {
    const expiresAt = integerOrNull(fields[5], "expiresAt");
    const set: Writable<Extract<Operation, { op: "set" }>> = { op: "set", namespace, key, value: string(fields[4], "value") };
    if (cas !== null) set.cas = cas;
    if (expiresAt !== null) set.expiresAt = expiresAt;
    return set;
  }
  if (op === "delete" && fields.length === 4) return cas === null ? { op, namespace, key } : { op, namespace, key, cas };
  if (op === "check" && fields.length === 4 && cas !== null) return { op, namespace, key, cas };
  throw new TypeError(`Invalid command: ${JSON.stringify(op)} with ${fields.length} fields is not an operation.`);
}

type Writable<T> = { -readonly [Name in keyof T]: T[Name] };

/** Rejects strings that are not well-formed: a file would return them changed, and nodes would differ. */
function string(value: unknown, name: string): string {
  if (typeof value !== "string") throw new TypeError(`Invalid command: ${name} is not a string.`);
  if (!value.isWellFormed()) throw new TypeError(`Invalid command: ${name} has a lone surrogate.`);
  return value;
}

function integerOrNull(value: unknown, name: string): number | null {
  return value === null ? null : integer(value, name);
}

function integer(value: unknown, name: string): number {
  if (!Number.isSafeInteger(value) || (value as number) < 0)
    throw new TypeError(`Invalid command: ${name} is not an integer from 0 to 2^53 - 1.`);
  return value as number;
}
