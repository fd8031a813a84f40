// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#invitations}. */
public final class InvitationsService {
  private final Caller caller;

  InvitationsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the invitations that can still be accepted, newest first.
   * <p>{@code GET /api/v1/invitations}. Requires {@code member:write}.
   */
  public InvitationPage list(InvitationsListParams params, CallOption... options) {
    return caller.fetch(InvitationPage.class, new Call("GET", "/api/v1/invitations", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the invitations that can still be accepted, newest first.
   * <p>{@code GET /api/v1/invitations}. Requires {@code member:write}.
   */
  public InvitationPage list(CallOption... options) {
    return caller.fetch(InvitationPage.class, new Call("GET", "/api/v1/invitations", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/invitations}, and loads the pages on demand. */
  public Items<Invitation> listAll(InvitationsListParams params, CallOption... options) {
    return new Items<>(caller, Invitation.class, () -> new Call("GET", "/api/v1/invitations", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/invitations}, and loads the pages on demand. */
  public Items<Invitation> listAll(CallOption... options) {
    return new Items<>(caller, Invitation.class, () -> new Call("GET", "/api/v1/invitations", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Invites a person to the tenant. Emails the link if the invitation is for an email address and the gateway has an SMTP server. The response is not
   * stored, so a repeated request creates another invitation. Fails with {@code CONFLICT} beyond {@code openInvitations}.
   * <p>{@code POST /api/v1/invitations}. Requires {@code member:write}.
   */
  public InvitationWithToken create(NewInvitation body, CallOption... options) {
    return caller.fetch(InvitationWithToken.class, new Call("POST", "/api/v1/invitations", Call.Mode.PLAIN, options, 201).json(body));
  }

  /**
   * Deletes an invitation, which can no longer be accepted. Fails with {@code NOT_FOUND} if it does not exist or was accepted.
   * <p><code>DELETE /api/v1/invitations/{invitationId}</code>. Requires {@code member:write}.
   */
  public void delete(String invitationId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/invitations/{invitationId}", Call.Mode.KEYED, options, 204).path("invitationId", invitationId));
  }

  /**
   * Makes the caller a member of the tenant in their token. An invitation works once. Members keep their role. Fails with {@code NOT_FOUND} if
   * the invitation has expired, was accepted by somebody else, or is for another email address or tenant.
   * <p><code>POST /api/v1/invitations/{invitationId}/accept</code>.
   */
  public AcceptedInvitation accept(String invitationId, InvitationToken body, CallOption... options) {
    return caller.fetch(AcceptedInvitation.class, new Call("POST", "/api/v1/invitations/{invitationId}/accept", Call.Mode.PLAIN, options, 200).path("invitationId", invitationId).json(body));
  }
}
