using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Invitations", #{ description: "Invitations to become a member of the tenant." })
namespace Diminuendo;

/** ID of an invitation, assigned by the gateway. */
scalar InvitationId extends Uuid;

/** Email address. */
@maxLength(320)
@pattern("^[^@\\s]+@[^@\\s]+$")
scalar EmailAddress extends string;

/** An invitation to become a member of the tenant. */
model Invitation {
  id: InvitationId;

  /** Address that the invitation is for. Absent if everybody with the token can accept it. */
  email?: EmailAddress;

  /** Role of the new member. */
  role: RoleName;

  /** User who invited. */
  createdBy: UserId;

  /** Creation time. */
  createdAt: Instant;

  /** Time at which the invitation expires. */
  expiresAt: Instant;
}

/** An invitation with its token, which the gateway does not store and returns only this once. */
model InvitationWithToken {
  ...Invitation;

  /** Token that accepts the invitation. */
  @minLength(1)
  @maxLength(200)
  @secret
  token: string;

  /** Address of the page that accepts the invitation. */
  @minLength(1)
  @maxLength(2000)
  @secret
  link: string;

  /** Whether the gateway's SMTP server has accepted an email with the link to `email`. If not, pass the link on to the invited person. */
  mailed: boolean;
}

/** A page of the invitations that can be accepted, newest first. */
model InvitationPage is Page<Invitation>;

/**
 * Request body for inviting somebody.
 *
 * With an external identity provider, the person's token has to confirm the invited address.
 */
model NewInvitation {
  /** Address of the invited person. The invitation confirms it. By default, everybody with the token can accept the invitation. */
  email?: EmailAddress;

  /** Role of the new member. The caller must have all of its permissions, also when the invitation is accepted. Only owners invite owners. */
  role: RoleName;

  /** Time until the invitation expires, in hours. */
  @minValue(1)
  @maxValue(720)
  expiresInHours?: safeint = 168;
}

/** Request body for accepting an invitation. */
model InvitationToken {
  /** The invitation's token. */
  @minLength(1)
  @maxLength(200)
  @secret
  token: string;
}

/** Membership by an invitation. */
model AcceptedInvitation {
  tenantId: TenantId;

  /** Role of the member. */
  role: RoleName;

  /** Role of the invitation. Present if the person was a member already, and keeps another role. */
  invitedRole?: RoleName;
}

@route("/api/v1/invitations")
@tag("Invitations")
interface Invitations {
  /** Lists the invitations that can still be accepted, newest first. */
  @summary("Lists invitations")
  @get
  @permission(Permission.memberWrite)
  list(...PageRequest): InvitationPage | Problem;

  /**
   * Invites a person to the tenant. Emails the link if the invitation is for an email address and the gateway has an SMTP server. The response is not
   * stored, so a repeated request creates another invitation. Fails with `CONFLICT` beyond `openInvitations`.
   */
  @post
  @permission(Permission.memberWrite)
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.CONFLICT)
  create(@body body: NewInvitation): {
    @statusCode _: 201;

    @body body: InvitationWithToken;
  } | Problem;

  /** Deletes an invitation, which can no longer be accepted. Fails with `NOT_FOUND` if it does not exist or was accepted. */
  @summary("Deletes an invitation")
  @delete
  @route("/{invitationId}")
  @permission(Permission.memberWrite)
  @raises(ErrorCode.NOT_FOUND)
  delete(@path invitationId: InvitationId, ...IdempotentRequest): Deleted | Problem;

  /**
   * Makes the caller a member of the tenant in their token. An invitation works once. Members keep their role. Fails with `NOT_FOUND` if
   * the invitation has expired, was accepted by somebody else, or is for another email address or tenant.
   */
  @summary("Accepts an invitation")
  @post
  @route("/{invitationId}/accept")
  @publicAccess
  @raises(ErrorCode.NOT_FOUND, ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE)
  accept(@path invitationId: InvitationId, @body body: InvitationToken): {
    @body body: AcceptedInvitation;
  } | Problem;
}
