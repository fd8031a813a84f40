using Protocol;

namespace Diminuendo;

/** Uploaded files. */
@requirements("rest")
enum UploadRules {
  /**
   * An uploaded file is downloaded byte for byte, or in the requested part. Every member with `file:read` can download a file that is
   * neither private nor a draft, and members of other tenants cannot.
   */
  `REST-UPLOAD-1`,

  /** No browser runs what is in a file: the response has `nosniff`, a sandbox, and shows only images and plain text inline. */
  `REST-UPLOAD-2`,

  /** A turn with a `fileId` shows the file in `turn_started`, and it remains when the upload is deleted. */
  `REST-UPLOAD-3`,

  /** A resumable upload accepts bytes only at its offset and only from the user who began it, and becomes a file with its last byte. */
  `REST-UPLOAD-4`,

  /**
   * A signed link returns the file without a token, but not after it has expired or the file is deleted. A link that was altered returns
   * nothing.
   */
  `REST-UPLOAD-5`,

  /** A deleted file can be restored with its content until it is removed permanently. */
  `REST-UPLOAD-6`,

  /** An upload fails with `QUOTA_EXCEEDED` if files, deleted files and unfinished uploads would together exceed the quota of the tenant. */
  `REST-UPLOAD-7`,

  /**
   * An event that enlarges the history of a room fails with `QUOTA_EXCEEDED` if it exceeds the quota, whose use may be measured with a
   * delay. Deleting a room frees its share.
   */
  `REST-UPLOAD-8`,

  /** A resumable upload also begins at the path with a final slash, and its `Location` has no empty segment. */
  `REST-UPLOAD-9`,
}
