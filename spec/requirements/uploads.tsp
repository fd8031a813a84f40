using Protocol;

namespace Diminuendo;

/** Uploaded files. */
@requirements("rest-v2")
enum UploadRules {
  /** An uploaded file is downloaded byte for byte, or in the requested part, by every member of the tenant and nobody else. */
  `REST-UPLOAD-1`,

  /** No browser runs what is in a file: the response has `nosniff`, a sandbox, and shows only images and plain text inline. */
  `REST-UPLOAD-2`,

  /** A turn with a `fileId` shows the file in `turn_started`, and it remains when the upload is deleted. */
  `REST-UPLOAD-3`,

  /** A resumable upload accepts bytes only at its offset and only from the user who began it, and becomes a file with its last byte. */
  `REST-UPLOAD-4`,

  /** A signed link returns the file without a token, until the file is deleted. A link that was altered returns nothing. */
  `REST-UPLOAD-5`,

  /** A deleted file can be restored with its content, unless it was deleted permanently. */
  `REST-UPLOAD-6`,

  /** Files, deleted files and unfinished uploads together never grow beyond the quota of the tenant. */
  `REST-UPLOAD-7`,

  /** An event for the history of a room fails with `QUOTA_EXCEEDED` if it exceeds the quota. Deleting a room frees its share. */
  `REST-UPLOAD-8`,

  /** A resumable upload also begins at the path with a final slash, and its `Location` has no empty segment. */
  `REST-UPLOAD-9`,
}
