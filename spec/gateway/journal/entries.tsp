import "./journal-entries.js";

using Protocol;

namespace Diminuendo;

/**
 * Data of the journal's entries, by type. Entries contain no secrets, and of the text that people and agents write only IDs and lengths.
 */
@published
model JournalData {} // `@journalEntries` adds the properties.

/** Entries about members. Their subject is `members/{userId}`. */
@journalEntries
model MemberEntries {
  /** A user with a valid token became a member without an invitation. The first one becomes the owner. */
  `member.joined`: MemberData;

  /** A user was added. */
  `member.added`: MemberData;

  /** The role of a member was changed. */
  `member.role_changed`: MemberData;

  /** The email address of a member was changed to that of their token, or whether it is confirmed has changed. */
  `member.email_changed`: {};

  /** A member was removed. */
  `member.removed`: {};
}

/** Data of entries about members. */
model MemberData {
  /** Role after the change. */
  role: RoleName;
}
