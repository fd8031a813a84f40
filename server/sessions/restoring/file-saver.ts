import { open } from "node:fs/promises";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { SessionFilesSaveInput } from "../../../generated/gateway/operations.ts";
import { toStorageError } from "../../../packages/event-log/storage-error.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { versioned } from "../../core/request/resource.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { withTemporaryPath } from "../../core/storage/data-folder/temporary-path.ts";
import { withIdleTimeout } from "../../core/util/streams.ts";
import { ContentSummary } from "../../files/uploads/content-summary.ts";
import { PAUSE_MS } from "../../files/uploads/form-receiver.ts";
import type { SaveResult } from "../../files/workspace/versions/save-file.ts";
import type { Content } from "../../files/workspace/versions/version-blobs.ts";
import { normalizePath } from "../../files/workspace/workspace-path.ts";
import { expectCloned } from "../changes/diffs.ts";
import type { SessionCall } from "../session-call.ts";
import { persisted } from "./persisted.ts";

const BYTES_TYPE = /^application\/octet-stream\s*(;|$)/i;

/** Saves the files that users send to the workspace of a session. */
export class FileSaver {
  readonly #layout: Layout;

  constructor(layout: Layout) {
    this.#layout = layout;
  }

  /** Receives the whole content first, so that a request that is cut off changes nothing, and a slow one holds up no turn. */
  async save({ path, body, ifMatch, ifNoneMatch }: SessionFilesSaveInput, call: SessionCall) {
    const { session, membership } = call;
    let saved: SaveResult = { path: normalizePath(path), version: "" };
    session.assertChangeable();
    expectCloned(session);
    await session.scope.admit(call);
    if (body.contentType !== undefined && !BYTES_TYPE.test(body.contentType)) {
      throw new GatewayError("UNSUPPORTED_MEDIA_TYPE", "Send the content of the file as application/octet-stream.");
    }
    return withTemporaryPath(this.#layout, async (source) => {
      const content = await receive(body.bytes, source);
      await persisted(session, (onRecorded) =>
        session.besideTurns(async () => {
          saved = await session.workspace.saveFile(
            { path, source, ...content, preconditions: { ifMatch, ifNoneMatch } },
            membership.userId,
          );
          await onRecorded();
        }),
      );
      return versioned(saved.version, { path: saved.path, ...content });
    }).catch((error: NodeJS.ErrnoException) => {
      throw error.code === "ENOSPC" ? toStorageError(error) : error;
    });
  }
}

/** Writes a body to a new file. @throws GatewayError FILE_TOO_LARGE, INVALID_MESSAGE */
async function receive(bytes: AsyncIterable<Uint8Array>, location: string): Promise<Content> {
  const incomplete = () => new GatewayError("INVALID_MESSAGE", "The content of the file did not arrive completely. Nothing was changed.");
  const summary = new ContentSummary();
  const file = await open(location, "wx");
  try {
    for await (const piece of withIdleTimeout(bytes, PAUSE_MS, incomplete)) {
      if (summary.size + piece.length > LIMITS.iterationBytes) {
        throw new GatewayError("FILE_TOO_LARGE", `The file exceeds the maximum size of ${LIMITS.iterationBytes} bytes.`);
      }
      await summary.write(file, piece);
    }
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === "ECONNRESET" ? incomplete() : error;
  } finally {
    await file.close();
  }
  const { size, hash } = summary.facts(undefined);
  return { size, hash };
}
