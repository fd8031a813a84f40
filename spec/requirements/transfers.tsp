using Protocol;

namespace Diminuendo;

/** Exports and imports. */
@requirements("rest")
enum TransferRules {
  /** An exported session that is imported again has the same conversation, and accepts turns. */
  `REST-TRANSFER-1`,

  /** A dry run names each bad entry, and imports nothing. */
  `REST-TRANSFER-2`,

  /** An import skips the sessions that the tenant has already, unless it is asked for copies. */
  `REST-TRANSFER-3`,

  /** An export of one session names it by `sessionId`, and other exports name none. */
  `REST-TRANSFER-4`,

  /** The log of a coding agent is imported as a private session, unless the request names another visibility. */
  `REST-LOGS-1`,

  /** An imported answer of ChatGPT has links to its sources in place of the private characters that mark them. */
  `REST-SOURCES-1`,
}
