// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#members}. */
public final class MembersService {
  private final Caller caller;

  MembersService(Caller caller) { this.caller = caller; }

  /**
   * Lists the members of the tenant.
   * <p>{@code GET /api/v1/members}. Requires {@code member:read}.
   */
  public MemberPage list(MembersListParams params, CallOption... options) {
    return caller.fetch(MemberPage.class, new Call("GET", "/api/v1/members", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the members of the tenant.
   * <p>{@code GET /api/v1/members}. Requires {@code member:read}.
   */
  public MemberPage list(CallOption... options) {
    return caller.fetch(MemberPage.class, new Call("GET", "/api/v1/members", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/members}, and loads the pages on demand. */
  public Items<Member> listAll(MembersListParams params, CallOption... options) {
    return new Items<>(caller, Member.class, () -> new Call("GET", "/api/v1/members", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/members}, and loads the pages on demand. */
  public Items<Member> listAll(CallOption... options) {
    return new Items<>(caller, Member.class, () -> new Call("GET", "/api/v1/members", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Adds a member without an invitation. Fails with {@code CONFLICT} if the user is a member already.
   * <p>{@code POST /api/v1/members}. Requires {@code member:write}.
   */
  public Member create(NewMember body, CallOption... options) {
    return caller.fetch(Member.class, new Call("POST", "/api/v1/members", Call.Mode.KEYED, options, 201).json(body));
  }

  /**
   * Returns a member.
   * <p><code>GET /api/v1/members/{userId}</code>. Requires {@code member:read}.
   */
  public Member read(String userId, CallOption... options) {
    return caller.fetch(Member.class, new Call("GET", "/api/v1/members/{userId}", Call.Mode.PLAIN, options, 200).path("userId", userId));
  }

  /**
   * Gives a member another role. It applies at once, also to open connections.
   * <p><code>PATCH /api/v1/members/{userId}</code>. Requires {@code member:write}.
   */
  public Member update(String userId, MemberPatch body, CallOption... options) {
    return caller.fetch(Member.class, new Call("PATCH", "/api/v1/members/{userId}", Call.Mode.KEYED, options, 200).path("userId", userId).json(body));
  }

  /**
   * Lists what acts in the name of a current or former member, and what a removal does to it.
   * <p><code>GET /api/v1/members/{userId}/holdings</code>. Requires {@code member:delete}.
   */
  public HoldingPage listHoldings(String userId, MembersListHoldingsParams params, CallOption... options) {
    return caller.fetch(HoldingPage.class, new Call("GET", "/api/v1/members/{userId}/holdings", Call.Mode.PLAIN, options, 200).path("userId", userId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists what acts in the name of a current or former member, and what a removal does to it.
   * <p><code>GET /api/v1/members/{userId}/holdings</code>. Requires {@code member:delete}.
   */
  public HoldingPage listHoldings(String userId, CallOption... options) {
    return caller.fetch(HoldingPage.class, new Call("GET", "/api/v1/members/{userId}/holdings", Call.Mode.PLAIN, options, 200).path("userId", userId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/members/{userId}/holdings</code>, and loads the pages on demand. */
  public Items<Holding> listHoldingsAll(String userId, MembersListHoldingsParams params, CallOption... options) {
    return new Items<>(caller, Holding.class, () -> new Call("GET", "/api/v1/members/{userId}/holdings", Call.Mode.PLAIN, options, 200).path("userId", userId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/members/{userId}/holdings</code>, and loads the pages on demand. */
  public Items<Holding> listHoldingsAll(String userId, CallOption... options) {
    return new Items<>(caller, Holding.class, () -> new Call("GET", "/api/v1/members/{userId}/holdings", Call.Mode.PLAIN, options, 200).path("userId", userId));
  }

  /**
   * Removes a member. Closes their connections, and stops, deletes or transfers everything that acts in their name. Turns and terminals end
   * within seconds, also if the gateway is restarted meanwhile. Sessions and files stay.
   * <p>The same happens when the company's directory removes a member:
   * <ul>
   * <li>Their turns, runs of automations and terminals are stopped, also in the sessions of others.
   * <li>Landings that they have approved are held until somebody else approves them. A merge that was sent already can still succeed.
   * <li>Automatic merges that they have turned on are turned off, and hosts that they have permitted are revoked. A job does both within seconds, and retries while the server of a pull request is unreachable.
   * <li>MCP servers that they have written last are deleted. To keep one, another member writes it again before the removal.
   * <li>They lose access to private sessions, also to their own, and do not regain it by joining again. Other readers keep theirs.
   * <li>A job takes them out of private rooms, also out of their own, within seconds. Predefined rooms keep the members that their file names.
   * <li>The archives of their exports expire.
   * <li>Their automations are paused and their webhooks are disabled. The successor gets both, and needs {@code automation:write}, {@code session:create} and {@code session:write}. Resumed automations act in the successor's name.
   * <li>Their API keys, personal credentials, sign-ins of agents and "always allow" rules are deleted. So are open invitations by them, or for their confirmed address.
   * <li>Their connections to MCP servers are deleted and revoked at the provider, and the applications that they have allowed are revoked.
   * <li>Their messages in Slack and Linear count as those of a stranger. If strangers acted with their permissions, strangers are rejected.
   * <li>Agents that they have added to rooms stop answering until somebody changes the room's agents.
   * <li>Integrations, the tenant's credentials, projects and skills stay. All members still see which prompts and answers the person wrote.
   * <li>Their built-in account stays until it is erased. They can sign in, but not to this tenant.
   * </ul>
   * <p><code>DELETE /api/v1/members/{userId}</code>. Requires {@code member:delete}.
   */
  public void delete(String userId, MembersDeleteParams params, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/members/{userId}", Call.Mode.KEYED, options, 204).path("userId", userId).query("successor", params.successor()));
  }

  /**
   * Removes a member. Closes their connections, and stops, deletes or transfers everything that acts in their name. Turns and terminals end
   * within seconds, also if the gateway is restarted meanwhile. Sessions and files stay.
   * <p>The same happens when the company's directory removes a member:
   * <ul>
   * <li>Their turns, runs of automations and terminals are stopped, also in the sessions of others.
   * <li>Landings that they have approved are held until somebody else approves them. A merge that was sent already can still succeed.
   * <li>Automatic merges that they have turned on are turned off, and hosts that they have permitted are revoked. A job does both within seconds, and retries while the server of a pull request is unreachable.
   * <li>MCP servers that they have written last are deleted. To keep one, another member writes it again before the removal.
   * <li>They lose access to private sessions, also to their own, and do not regain it by joining again. Other readers keep theirs.
   * <li>A job takes them out of private rooms, also out of their own, within seconds. Predefined rooms keep the members that their file names.
   * <li>The archives of their exports expire.
   * <li>Their automations are paused and their webhooks are disabled. The successor gets both, and needs {@code automation:write}, {@code session:create} and {@code session:write}. Resumed automations act in the successor's name.
   * <li>Their API keys, personal credentials, sign-ins of agents and "always allow" rules are deleted. So are open invitations by them, or for their confirmed address.
   * <li>Their connections to MCP servers are deleted and revoked at the provider, and the applications that they have allowed are revoked.
   * <li>Their messages in Slack and Linear count as those of a stranger. If strangers acted with their permissions, strangers are rejected.
   * <li>Agents that they have added to rooms stop answering until somebody changes the room's agents.
   * <li>Integrations, the tenant's credentials, projects and skills stay. All members still see which prompts and answers the person wrote.
   * <li>Their built-in account stays until it is erased. They can sign in, but not to this tenant.
   * </ul>
   * <p><code>DELETE /api/v1/members/{userId}</code>. Requires {@code member:delete}.
   */
  public void delete(String userId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/members/{userId}", Call.Mode.KEYED, options, 204).path("userId", userId));
  }

  /**
   * Erases the personal data of a former member. The tenant forgets their email address at once. A job deletes their preferences, devices and
   * notifications, and their built-in account unless they are an operator or another tenant still knows them. What they wrote stays under their
   * user ID. Fails with {@code CONFLICT} for a current member.
   * <p>The audit log keeps their IP addresses. Earlier values of their preferences remain in the history of the configuration store, and their
   * address remains in the registry's {@code -wal} file until that is overwritten. Backups are not changed.
   * <p><code>DELETE /api/v1/members/{userId}/account</code>. Requires {@code member:delete}.
   */
  public void erase(String userId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/members/{userId}/account", Call.Mode.KEYED, options, 204).path("userId", userId));
  }
}
