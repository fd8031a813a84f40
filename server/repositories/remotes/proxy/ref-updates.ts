import { Rejection } from "./git-request.ts";

/* The start of a push, and the report on it. See "Reference Update Request" and "Report Status" in gitprotocol-pack(5). */

export interface RefUpdate {
  readonly ref: string;
  /** New value of the ref; zeros to delete it. */
  readonly commit: string;
  /** Value of the ref that git has seen; zeros if it has seen none. */
  readonly previous: string;
  /** Whether the server accepts the update only if the ref does not exist. */
  readonly isCreation: boolean;
}

export interface PushCommands {
  readonly updates: readonly RefUpdate[];
  readonly capabilities: readonly string[];
}

/** A push whose commands have been read. */
export interface ReceivedPush extends PushCommands {
  /** The whole push. */
  readonly body: AsyncIterable<Buffer>;
  /** Size of the commands, which the pack follows unless the push has options. */
  readonly commandBytes: number;
}

export const BRANCHES = "refs/heads/";
export const NO_COMMIT = "0".repeat(40);
/** Length of the field that has the length of a line in git's protocol. */
const LENGTH_BYTES = 4;
const MAX_COMMAND_BYTES = 1024 * 1024;
/** Maximum size of the data in a line of a side band. */
const BAND_BYTES = 995;
const FLUSH = Buffer.from("0000");
const COMMAND = /^([0-9a-f]{40}) ([0-9a-f]{40}) (refs\/[^\0\n ]+)(?:\0([^\0\n]*))?\n?$/;
const SHALLOW = /^shallow [0-9a-f]{40}\n?$/;

/**
 * Reads the commands at the start of a push; null if they are not complete yet. Pure.
 *
 * @throws Rejection for anything else, such as a signed push, because the server might find other commands in it
 */
export function parsePushCommands(bytes: Buffer): Omit<ReceivedPush, "body"> | null {
  const [updates, capabilities]: [RefUpdate[], string[]] = [[], []];
  for (let offset = 0; offset < MAX_COMMAND_BYTES;) {
    if (offset + LENGTH_BYTES > bytes.length) return null;
    const field = bytes.toString("latin1", offset, offset + LENGTH_BYTES);
    if (field === "0000") return { updates, capabilities, commandBytes: offset + LENGTH_BYTES };
    const length = /^[0-9a-f]{4}$/.test(field) ? Number.parseInt(field, 16) : 0;
    if (length <= LENGTH_BYTES) break;
    if (offset + length > bytes.length) return null;
    const line = bytes.toString("utf8", offset + LENGTH_BYTES, offset + length);
    offset += length;
    if (SHALLOW.test(line)) continue;
    const [, old = "", commit = "", ref, listed] = COMMAND.exec(line) ?? [];
    if (ref === undefined) break;
    // A server deletes a ref whatever its old value is.
    updates.push({ ref, commit, previous: old, isCreation: old === NO_COMMIT && commit !== NO_COMMIT });
    capabilities.push(...(listed?.split(" ") ?? []));
  }
  throw unreadable();
}

/** Reads the commands of a push before anything of it is passed on. @throws Rejection */
export async function readPush(request: AsyncIterable<Buffer>): Promise<ReceivedPush> {
  const chunks = request[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  async function* body(): AsyncGenerator<Buffer> {
    yield head;
    yield* { [Symbol.asyncIterator]: () => chunks };
  }
  for (let next = await chunks.next(); next.done !== true; next = await chunks.next()) {
    head = Buffer.concat([head, next.value]);
    const commands = parsePushCommands(head);
    if (commands !== null) return { ...commands, body: body() };
  }
  throw unreadable();
}

/** Returns the response to a push. Git shows the reason beside each ref, unlike an HTTP error. Pure. @param reason null to accept it */
export function pushReport({ updates, capabilities }: PushCommands, reason: string | null): Buffer {
  const lines = ["unpack ok\n", ...updates.map(({ ref }) => (reason === null ? `ok ${ref}\n` : `ng ${ref} ${reason}\n`))];
  const report = Buffer.concat([...lines.map(packetLine), FLUSH]);
  if (!capabilities.includes("side-band-64k")) return report;
  const parts: Buffer[] = [];
  for (let offset = 0; offset < report.length; offset += BAND_BYTES) {
    parts.push(packetLine(Buffer.concat([Buffer.of(1), report.subarray(offset, offset + BAND_BYTES)])));
  }
  return Buffer.concat([...parts, FLUSH]);
}

/** Returns the response that precedes a push. Pure. @param refs the objects of the server's refs, by ref */
export function pushListing(refs: ReadonlyMap<string, string>): Buffer {
  const [first = `${NO_COMMIT} capabilities^{}`, ...others] = [...refs].map(([ref, id]) => `${id} ${ref}`);
  const lines = [`${first}\0report-status`, ...others].map((line) => packetLine(`${line}\n`));
  return Buffer.concat([packetLine("# service=git-receive-pack\n"), FLUSH, ...lines, FLUSH]);
}

/** Reads a server's response to a push. Returns for each ref that it names the reason of the rejection, or null if it is accepted. Pure. */
export function parsePushReport({ capabilities }: PushCommands, answer: Buffer): Map<string, string | null> {
  const hasBands = capabilities.some((name) => name.startsWith("side-band"));
  // The other bands have the output of hooks.
  const report = hasBands ? Buffer.concat(packetsOf(answer).flatMap((data) => (data[0] === 1 ? [data.subarray(1)] : []))) : answer;
  const results = new Map<string, string | null>();
  for (const line of packetsOf(report)) {
    const [status, ref = "", ...words] = line.toString().replace(/\n$/, "").split(" ");
    if (status === "ok" || status === "ng") results.set(ref, status === "ok" ? null : words.join(" "));
  }
  return results;
}

export function isDeletion({ commit }: RefUpdate): boolean {
  return commit === NO_COMMIT;
}

/** Returns the data of the complete lines before the first flush. */
function packetsOf(bytes: Buffer): Buffer[] {
  const packets: Buffer[] = [];
  for (let offset = 0; ;) {
    const length = Number.parseInt(bytes.toString("latin1", offset, offset + LENGTH_BYTES), 16);
    if (!(length >= LENGTH_BYTES) || offset + length > bytes.length) return packets;
    packets.push(bytes.subarray(offset + LENGTH_BYTES, offset + length));
    offset += length;
  }
}

/** Returns data as a line of git's protocol. Pure. */
export function packetLine(data: string | Buffer): Buffer {
  const length = (Buffer.byteLength(data) + LENGTH_BYTES).toString(16).padStart(LENGTH_BYTES, "0");
  return Buffer.concat([Buffer.from(length), Buffer.from(data)]);
}

function unreadable(): Rejection {
  return new Rejection(400, "The gateway cannot read this push. Push fewer refs, and without a signature.");
}
