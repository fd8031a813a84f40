using Protocol;

namespace Diminuendo;

/** Search in the data of a tenant. */
@requirements("rest")
enum SearchRules {
  /** A search finds messages by words and their beginnings, regardless of case and accents, and marks the matches in the snippet. */
  `REST-SEARCH-1`,

  /** A search returns only what the caller may read. */
  `REST-SEARCH-2`,

  /** After a session was deleted, no search returns its name or its messages, and none of its words is suggested. */
  `REST-SEARCH-3`,

  /** A search finds the tool calls of a turn that has ended, as a message with the `activity` `tool_call`. */
  `REST-SEARCH-4`,

  /**
   * With `relax`, a search without matches corrects a typo, and returns the query that it has used as `relaxedQuery`. Without `relax`, it
   * does not.
   */
  `REST-SEARCH-5`,
}
