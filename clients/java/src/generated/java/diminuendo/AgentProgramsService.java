// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.util.List;

/** The endpoints of {@link Services#agentPrograms}. */
public final class AgentProgramsService {
  private final Caller caller;

  AgentProgramsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the agent programs that are tested with the gateway.
   * <p>{@code GET /api/v1/agent-programs}. Requires {@code credential:manage}.
   */
  public AgentProgramPage list(AgentProgramsListParams params, CallOption... options) {
    return caller.fetch(AgentProgramPage.class, new Call("GET", "/api/v1/agent-programs", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the agent programs that are tested with the gateway.
   * <p>{@code GET /api/v1/agent-programs}. Requires {@code credential:manage}.
   */
  public AgentProgramPage list(CallOption... options) {
    return caller.fetch(AgentProgramPage.class, new Call("GET", "/api/v1/agent-programs", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/agent-programs}, and loads the pages on demand. */
  public Items<AgentProgram> listAll(AgentProgramsListParams params, CallOption... options) {
    return new Items<>(caller, AgentProgram.class, () -> new Call("GET", "/api/v1/agent-programs", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/agent-programs}, and loads the pages on demand. */
  public Items<AgentProgram> listAll(CallOption... options) {
    return new Items<>(caller, AgentProgram.class, () -> new Call("GET", "/api/v1/agent-programs", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Asks the gateway's npm registry for the newest version of a program. Returns the tested version if that is newer. Fails with
   * {@code AGENT_UNAVAILABLE} if the registry does not answer within 20 seconds.
   * <p><code>GET /api/v1/agent-programs/{programId}/newest</code>.
   */
  public AgentProgramVersion readNewest(String programId, CallOption... options) {
    return caller.fetch(AgentProgramVersion.class, new Call("GET", "/api/v1/agent-programs/{programId}/newest", Call.Mode.PLAIN, options, 200).path("programId", programId));
  }

  /**
   * Starts to install a version of a program for all tenants. Responds before the installation has ended. Agents that start
   * afterwards run this version, until a release of the gateway tests a newer one. Running agents keep theirs. Fails with {@code CONFLICT}
   * while the gateway installs another version, and if {@code usesOwnCommand} is true.
   * <p><code>POST /api/v1/agent-programs/{programId}/install</code>.
   */
  public ProgramInstallation install(String programId, AgentProgramVersion body, CallOption... options) {
    return caller.fetch(ProgramInstallation.class, new Call("POST", "/api/v1/agent-programs/{programId}/install", Call.Mode.KEYED, options, 202).path("programId", programId).json(body));
  }

  /**
   * Returns the last installation of a program. Fails with {@code NOT_FOUND} if no running gateway has begun one.
   * <p><code>GET /api/v1/agent-programs/{programId}/installation</code>. Requires {@code credential:manage}.
   */
  public ProgramInstallation readInstallation(String programId, CallOption... options) {
    return caller.fetch(ProgramInstallation.class, new Call("GET", "/api/v1/agent-programs/{programId}/installation", Call.Mode.PLAIN, options, 200).path("programId", programId));
  }

  /**
   * Repeats <code>GET /api/v1/agent-programs/{programId}/installation</code> until the work has ended, and returns it.
   * <p>The work has ended if {@code state} is {@code complete} or {@code failed}.
   */
  public ProgramInstallation waitForInstallation(String programId, CallOption... options) {
    return caller.waitFor(ProgramInstallation.class, new WorkEnds("state", List.of("complete", "failed"), List.of()), new Call("GET", "/api/v1/agent-programs/{programId}/installation", Call.Mode.PLAIN, options, 200).path("programId", programId));
  }
}
