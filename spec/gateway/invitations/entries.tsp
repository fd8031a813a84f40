using Protocol;

namespace Diminuendo;

/** Entries about invitations. Their subject is `invitations/{id}`. */
@journalEntries
model InvitationEntries {
  /** Somebody was invited. */
  `invitation.created`: MemberData;

  /** Somebody became a member by an invitation. */
  `invitation.accepted`: InvitationAcceptedData;

  /** An invitation was deleted before anybody accepted it. */
  `invitation.deleted`: {};
}

/** Data of the entry about an accepted invitation. */
model InvitationAcceptedData {
  /** User who became a member. */
  userId: UserId;

  /** Role of the new member. */
  role: RoleName;
}
