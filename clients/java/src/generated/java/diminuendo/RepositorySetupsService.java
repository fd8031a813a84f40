// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#repositorySetups}. */
public final class RepositorySetupsService {
  private final Caller caller;

  RepositorySetupsService(Caller caller) { this.caller = caller; }

  /**
   * Proposes the set-up of a repository from its files. Nothing runs, and nothing is saved. To accept it, update the repository with the
   * settings that the person has seen. Fails with {@code NOT_FOUND} if the branch or tag does not exist, and for a URL with {@code INVALID_STATE} until
   * it is mirrored.
   * <p><code>GET /api/v1/repositories/{repositoryId}/setup</code>. Requires {@code integration:manage}.
   */
  public SetupProposal propose(String repositoryId, RepositorySetupsProposeParams params, CallOption... options) {
    return caller.fetch(SetupProposal.class, new Call("GET", "/api/v1/repositories/{repositoryId}/setup", Call.Mode.PLAIN, options, 200).path("repositoryId", repositoryId).query("ref", params.ref()).query("agentType", params.agentType()));
  }

  /**
   * Proposes the set-up of a repository from its files. Nothing runs, and nothing is saved. To accept it, update the repository with the
   * settings that the person has seen. Fails with {@code NOT_FOUND} if the branch or tag does not exist, and for a URL with {@code INVALID_STATE} until
   * it is mirrored.
   * <p><code>GET /api/v1/repositories/{repositoryId}/setup</code>. Requires {@code integration:manage}.
   */
  public SetupProposal propose(String repositoryId, CallOption... options) {
    return caller.fetch(SetupProposal.class, new Call("GET", "/api/v1/repositories/{repositoryId}/setup", Call.Mode.PLAIN, options, 200).path("repositoryId", repositoryId));
  }

  /**
   * Returns the saved settings as {@code diminuendo.json}, and writes that file into a folder. It is not committed. Fails with {@code CONFLICT} if the
   * present file is invalid, or has settings that nobody has reviewed.
   * <p><code>POST /api/v1/repositories/{repositoryId}/setup/file</code>. Requires {@code integration:manage}.
   */
  public SetupFile store(String repositoryId, CallOption... options) {
    return caller.fetch(SetupFile.class, new Call("POST", "/api/v1/repositories/{repositoryId}/setup/file", Call.Mode.KEYED, options, 200).path("repositoryId", repositoryId));
  }
}
