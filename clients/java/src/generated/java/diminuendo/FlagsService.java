// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#flags}. */
public final class FlagsService {
  private final Caller caller;

  FlagsService(Caller caller) { this.caller = caller; }

  /**
   * Returns all flags.
   * <p>{@code GET /api/v1/flags}.
   */
  public FlagSet read(CallOption... options) {
    return caller.fetch(FlagSet.class, new Call("GET", "/api/v1/flags", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Replaces all flags. They apply at once, and connected clients receive {@code flags_changed}. Fails with {@code INVALID_MESSAGE} if two flags have
   * the same name, or if a flag is both on and off for a tenant.
   * <p>{@code PUT /api/v1/flags}.
   */
  public FlagSet write(FlagSet body, CallOption... options) {
    return caller.fetch(FlagSet.class, new Call("PUT", "/api/v1/flags", Call.Mode.KEYED, options, 200).json(body));
  }

  /**
   * Returns the flags that are on for the caller's tenant.
   * <p>{@code GET /api/v1/me/flags}. Requires {@code session:read}.
   */
  public EnabledFlags readEnabled(CallOption... options) {
    return caller.fetch(EnabledFlags.class, new Call("GET", "/api/v1/me/flags", Call.Mode.PLAIN, options, 200));
  }
}
