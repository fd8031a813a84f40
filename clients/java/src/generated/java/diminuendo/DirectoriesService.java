// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#directories}. */
public final class DirectoriesService {
  private final Caller caller;

  DirectoriesService(Caller caller) { this.caller = caller; }

  /**
   * Returns the rules and URLs of the directory behind a single sign-on provider. It has the version of the provider.
   * <p><code>GET /api/v1/sign-in-providers/{name}/directory</code>. Requires {@code tenant:admin}.
   */
  public ProviderDirectory read(String name, CallOption... options) {
    return caller.fetch(ProviderDirectory.class, new Call("GET", "/api/v1/sign-in-providers/{name}/directory", Call.Mode.PLAIN, options, 200).path("name", name));
  }

  /**
   * Replaces the rules of the directory behind a single sign-on provider. They apply at once, also to open connections. Only owners can
   * do this.
   * <p>Requiring single sign-on does not affect a person's other tenants, and members with a password keep their account. {@code maxAgeMinutes} also
   * limits other kinds of sign-in. The age counts from the provider's {@code auth_time}, and for a command line from the sign-in that approved
   * it. A back-channel logout ends the sign-ins of its session at the provider, and the command lines that they approved. If it names no
   * session, it ends all of the person's sign-ins from that provider.
   * <ul>
   * <li>For a group that SCIM manages, the claim is ignored.
   * <li>A group does not admit somebody who was removed. Members who were never in a listed group keep their role.
   * <li>Groups change the role of a member who joined with a password only after their first single sign-on, because nothing else proves their address.
   * <li>No group changes the role of the last owner or the emergency owner.
   * </ul>
   * <p><code>PUT /api/v1/sign-in-providers/{name}/directory</code>. Requires {@code tenant:admin}.
   */
  public ProviderDirectory write(String name, DirectoryRules body, CallOption... options) {
    return caller.fetch(ProviderDirectory.class, new Call("PUT", "/api/v1/sign-in-providers/{name}/directory", Call.Mode.KEYED, options, 200).path("name", name).json(body));
  }

  /**
   * Creates the token by which a directory manages members with SCIM 2.0. An earlier token stops working. Only owners can do this.
   * <p>A user needs an address in a confirmed domain, in {@code emails} or as {@code userName}. A sign-in finds its user by {@code externalId} if that is the
   * {@code sub}, or else by the address, which the provider must not report as unverified.
   * <ul>
   * <li>Creating a user adds a member with the provider's role, or else {@code member}. If a member has the address, the user stands for them.
   * <li>Changing a user changes the name and the address of the account, unless it has a password, a passkey or another provider.
   * <li>Deactivating or deleting a user removes the member, unless that is the last owner. Other members and open invitations with the user's address or {@code userName} are removed too, unless another active user has it.
   * <li>Reactivating a user restores the member with the role of their groups, or else their former role, but never as an owner.
   * <li>A member who was removed by hand stays out until the directory deactivates and reactivates them. Erasing a former member also deletes their user.
   * </ul>
   * <p>The gateway serves {@code Users} and {@code Groups} with {@code PATCH}, filters and paging, and stores all attributes except {@code password}. It does not
   * support bulk requests, searches by {@code POST}, {@code /Me}, sorting, ETags or groups within groups. SCIM has its own limits, and the rate limits
   * for REST do not apply.
   * <p><code>POST /api/v1/sign-in-providers/{name}/scim-token</code>. Requires {@code tenant:admin}.
   */
  public ScimToken createToken(String name, CallOption... options) {
    return caller.fetch(ScimToken.class, new Call("POST", "/api/v1/sign-in-providers/{name}/scim-token", Call.Mode.PLAIN, options, 200).path("name", name));
  }

  /**
   * Deletes the SCIM token. Members, and what the directory has sent, stay. Fails with {@code NOT_FOUND} if there is none. Only owners can do this.
   * <p><code>DELETE /api/v1/sign-in-providers/{name}/scim-token</code>. Requires {@code tenant:admin}.
   */
  public void deleteToken(String name, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/sign-in-providers/{name}/scim-token", Call.Mode.KEYED, options, 204).path("name", name));
  }
}
