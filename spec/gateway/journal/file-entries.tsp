namespace Diminuendo;

/** Entries about uploaded files. Their subject is `files/{fileId}`. */
@journalEntries
model FileEntries {
  /** A file was uploaded. */
  `file.uploaded`: {
    @maxLength(127)
    mimeType: string;

    /** Size in bytes. */
    size: Count;

    hash: ContentHash;
  };

  /** An uploaded file was deleted. */
  `file.deleted`: {};

  /** A deleted file was restored. */
  `file.restored`: {};

  /** A deleted file was removed permanently, or a file has expired. */
  `file.purged`: {};

  /** A link to a file was signed. */
  `file.signed`: {
    /** Time at which the link stops working. */
    expiresAt: Instant;
  };
}

/** Entries about credits. Their subject is the session, `sessions/{sessionId}`. */
@journalEntries
model CreditEntries {
  /** A turn was charged. */
  @withoutContent
  `credits.spent`: {
    turnId: TurnId;
    amount: Decimal;
  };
}

/** Entries about rejected requests. Their subject is the user, `members/{userId}`. */
@journalEntries
model AccessEntries {
  /**
   * A request failed with `FORBIDDEN`. If the same caller repeats it, one entry a minute has the number of further attempts, so that a
   * flood of them does not fill the disk.
   */
  `access.denied`: {
    /** Message, endpoint or method, for example `delete_session`, `Sessions.delete` or `session/delete`. */
    @maxLength(128)
    action: string;

    /** Number of attempts. */
    count: Count;
  };
}
