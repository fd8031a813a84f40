import { buffer } from "node:stream/consumers";
import type { Attachment, InlineAttachment, Media } from "../../generated/gateway/types.ts";
import type { Logger } from "../core/observability/logger.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import type { AcceptedTurn, StoredAttachment } from "../core/storage/accepted-turn.ts";
import { copyKeptFile, keepFileOfAgent } from "../files/workspace/kept-files.ts";
import type { SessionLog } from "./log/session-log.ts";
import type { SessionServices } from "./session-services.ts";

/** Maximum size of the attachments embedded in the event of a prompt, in base64 characters. Leaves room for the text of the prompt. */
const INLINE_ATTACHMENT_UNITS = 64 * 1024;

/** The session that receives attachments, and the user who sends them. */
interface AttachOptions {
  readonly services: SessionServices;
  readonly log: SessionLog;
  readonly logger: Logger;
  readonly userId: string;
}

/** An attachment as recorded with its turn, and as shown in the log. */
interface Attached {
  readonly recorded: InlineAttachment | StoredAttachment;
  readonly shown: Media;
}

/**
 * Converts the attachments of a prompt to the form in which they are recorded. In the event of the prompt, small ones are embedded and
 * larger ones are linked.
 *
 * @throws GatewayError FILE_NOT_FOUND if an uploaded file does not exist
 */
export async function recordAttachments(
  attachments: readonly Attachment[],
  options: AttachOptions,
): Promise<Required<Pick<AcceptedTurn, "attachments" | "shown">>> {
  let room = INLINE_ATTACHMENT_UNITS;
  const attached: Attached[] = [];
  for (const attachment of attachments) {
    const next = "data" in attachment ? await attachInline(attachment, room, options) : await attachUpload(attachment, room, options);
    room -= next.shown.data?.length ?? 0;
    attached.push(next);
  }
  return { attachments: attached.map(({ recorded }) => recorded), shown: attached.map(({ shown }) => shown) };
}

async function attachInline(recorded: InlineAttachment, room: number, { services, log, logger }: AttachOptions): Promise<Attached> {
  const { name, mimeType, data } = recorded;
  const bytes = Buffer.from(data, "base64");
  const head = { mimeType, name, size: bytes.length };
  if (data.length <= room) return { recorded, shown: { ...head, data } };
  const url = await keepFileOfAgent(services.storage.layout, log.id, bytes, (message, error) => logger.warn({ error }, message));
  return { recorded, shown: url === null ? head : { ...head, url } };
}

async function attachUpload(
  given: Exclude<Attachment, InlineAttachment>,
  room: number,
  { services, log, userId }: AttachOptions,
): Promise<Attached> {
  const { storage, uploads } = services;
  const { tenantId, id: sessionId } = log;
  const { fileId } = given;
  const file = await uploads.use(tenantId, fileId, { userId, sessionId });
  if (file === null) throw new GatewayError("FILE_NOT_FOUND", `There is no uploaded file with the ID ${fileId}.`);
  const { size, hash } = file;
  const { name = file.name, mimeType = file.mimeType } = given;
  const head = { mimeType, name, size, fileId: file.id };
  if (Math.ceil(size / 3) * 4 <= room) {
    const data = (await buffer(uploads.read(tenantId, file))).toString("base64");
    return { recorded: { name, mimeType, data }, shown: { ...head, data } };
  }
  // The session gets a copy, which remains if the upload is deleted.
  const url = await uploads.withLocalFile(tenantId, file, (path) => copyKeptFile(storage.layout, sessionId, hash, path));
  return { recorded: { name, mimeType, size, hash }, shown: { ...head, url } };
}
