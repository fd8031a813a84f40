// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#users}. */
public final class UsersService {
  private final Caller caller;

  UsersService(Caller caller) { this.caller = caller; }

  /**
   * Returns the name of a current or former member of the tenant. An API key acts under the ID of the member who created it.
   * <p>{@code GET /api/v1/users/name}. Requires {@code session:read}.
   */
  public UserName readName(UsersReadNameParams params, CallOption... options) {
    return caller.fetch(UserName.class, new Call("GET", "/api/v1/users/name", Call.Mode.PLAIN, options, 200).query("userId", params.userId()));
  }
}
