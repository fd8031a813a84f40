using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** A page of an inbox, newest items first. */
model InboxPage {
  ...Page<InboxEntry>;

  /** Number of items that are neither read nor closed, on all pages. */
  unread: Count;
}

/** Number of items that a request has changed. */
model InboxChange {
  /** Number of changed items. */
  changed: Count;
}

@route("/api/v1/inbox")
@tag("Notifications")
interface Inbox {
  /** Lists the caller's notifications, newest first. They are kept for 90 days. */
  @summary("Lists notifications")
  @get
  @permission(Permission.sessionRead)
  list(
    ...PageRequest,

    /** Whether to list archived items instead of the others. */
    @query archived?: boolean = false,
  ): InboxPage | Problem;

  /** Marks an item as read. Succeeds if it is read already. */
  @post
  @route("/{itemId}/read")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  read(@path itemId: InboxItemId, ...IdempotentRequest): InboxEntry | Problem;

  /** Archives an item, which marks it as read. Succeeds if it is archived already. */
  @post
  @route("/{itemId}/archive")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  archive(@path itemId: InboxItemId, ...IdempotentRequest): InboxEntry | Problem;

  /** Marks all items as read. */
  @post
  @route("/read-all")
  @permission(Permission.sessionRead)
  @raises(ErrorCode.CONFLICT)
  readAll(...IdempotentRequest): InboxChange | Problem;
}
