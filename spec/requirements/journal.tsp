using Protocol;

namespace Diminuendo;

/** The journal of a tenant, and its audit. */
@requirements("rest")
enum JournalRules {
  /** Each change of a session leaves one entry with its actor and the ID of its request, and a rejected change leaves none. */
  `REST-JOURNAL-1`,

  /**
   * Entries are numbered without gaps, although a caller may not see all of them. They contain no text of prompts or answers, and no names
   * of sessions.
   */
  `REST-JOURNAL-2`,

  /** Members without `audit:read` receive only entries about sessions, without addresses; other tenants receive none of them. */
  `REST-JOURNAL-3`,

  /** A stream continues after `Last-Event-ID` with the next entry. */
  `REST-JOURNAL-4`,

  /** The audit has the state before and after each change, and with `diff` the JSON Patch between them. */
  `REST-JOURNAL-5`,
}
