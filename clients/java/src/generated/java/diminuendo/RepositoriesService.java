// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.util.List;

/** The endpoints of {@link Services#repositories}. */
public final class RepositoriesService {
  private final Caller caller;

  RepositoriesService(Caller caller) { this.caller = caller; }

  /**
   * Lists the tenant's repositories, newest first.
   * <p>{@code GET /api/v1/repositories}. Requires {@code session:read}.
   */
  public RepositoryPage list(RepositoriesListParams params, CallOption... options) {
    return caller.fetch(RepositoryPage.class, new Call("GET", "/api/v1/repositories", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the tenant's repositories, newest first.
   * <p>{@code GET /api/v1/repositories}. Requires {@code session:read}.
   */
  public RepositoryPage list(CallOption... options) {
    return caller.fetch(RepositoryPage.class, new Call("GET", "/api/v1/repositories", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/repositories}, and loads the pages on demand. */
  public Items<Repository> listAll(RepositoriesListParams params, CallOption... options) {
    return new Items<>(caller, Repository.class, () -> new Call("GET", "/api/v1/repositories", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/repositories}, and loads the pages on demand. */
  public Items<Repository> listAll(CallOption... options) {
    return new Items<>(caller, Repository.class, () -> new Call("GET", "/api/v1/repositories", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Registers a repository, and begins to mirror it. A folder requires development mode, or a real path below a root that
   * {@code REPOSITORY_ROOTS} gives to the tenant; otherwise the request fails with {@code FORBIDDEN}. Fails with {@code CONFLICT} if the location is
   * registered already, or if the tenant has {@code repositories} of them.
   * <p>The first copy may take 5 minutes and have 2 GiB. A folder must neither contain the gateway's data nor be inside it, and cannot be a
   * sub-folder of a repository. If it is a linked worktree, its repository has to be below a root too.
   * <p>{@code POST /api/v1/repositories}. Requires {@code integration:manage}.
   */
  public Repository create(NewRepository body, CallOption... options) {
    return caller.fetch(Repository.class, new Call("POST", "/api/v1/repositories", Call.Mode.SLOW, options, 201).json(body));
  }

  /**
   * Returns a repository.
   * <p><code>GET /api/v1/repositories/{repositoryId}</code>. Requires {@code session:read}.
   */
  public Repository read(String repositoryId, CallOption... options) {
    return caller.fetch(Repository.class, new Call("GET", "/api/v1/repositories/{repositoryId}", Call.Mode.PLAIN, options, 200).path("repositoryId", repositoryId));
  }

  /**
   * Repeats <code>GET /api/v1/repositories/{repositoryId}</code> until the work has ended, and returns it.
   * <p>The work has ended if {@code state} is {@code ready} or {@code failed}.
   */
  public Repository waitFor(String repositoryId, CallOption... options) {
    return caller.waitFor(Repository.class, new WorkEnds("state", List.of("ready", "failed"), List.of()), new Call("GET", "/api/v1/repositories/{repositoryId}", Call.Mode.PLAIN, options, 200).path("repositoryId", repositoryId));
  }

  /**
   * Updates a repository. Omitted fields stay unchanged. Fails with {@code CONFLICT} if another repository has the new location, and with
   * {@code INVALID_MESSAGE} for another {@code kind}.
   * <p><code>PATCH /api/v1/repositories/{repositoryId}</code>. Requires {@code integration:manage}.
   */
  public Repository update(String repositoryId, RepositoryPatch body, CallOption... options) {
    return caller.fetch(Repository.class, new Call("PATCH", "/api/v1/repositories/{repositoryId}", Call.Mode.KEYED, options, 200).path("repositoryId", repositoryId).json(body));
  }

  /**
   * Removes a repository from the gateway. Its folder or server is not changed. Its sessions keep their clones, but can no longer fetch, push
   * or deliver. While projects or automations use it, the request fails with {@code CONFLICT}, which names them.
   * <p>Its permission rules are deleted. The mirror is removed within a day after the last of its sessions.
   * <p><code>DELETE /api/v1/repositories/{repositoryId}</code>. Requires {@code integration:manage}.
   */
  public void delete(String repositoryId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/repositories/{repositoryId}", Call.Mode.KEYED, options, 204).path("repositoryId", repositoryId));
  }

  /**
   * Lists the branches of a repository. Fails with {@code INVALID_STATE} until it is mirrored.
   * <p><code>GET /api/v1/repositories/{repositoryId}/branches</code>. Requires {@code session:read}.
   */
  public RepositoryBranchPage branches(String repositoryId, RepositoriesBranchesParams params, CallOption... options) {
    return caller.fetch(RepositoryBranchPage.class, new Call("GET", "/api/v1/repositories/{repositoryId}/branches", Call.Mode.PLAIN, options, 200).path("repositoryId", repositoryId).query("limit", params.limit()).query("cursor", params.cursor()).query("includeRemote", params.includeRemote()));
  }

  /**
   * Lists the branches of a repository. Fails with {@code INVALID_STATE} until it is mirrored.
   * <p><code>GET /api/v1/repositories/{repositoryId}/branches</code>. Requires {@code session:read}.
   */
  public RepositoryBranchPage branches(String repositoryId, CallOption... options) {
    return caller.fetch(RepositoryBranchPage.class, new Call("GET", "/api/v1/repositories/{repositoryId}/branches", Call.Mode.PLAIN, options, 200).path("repositoryId", repositoryId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/repositories/{repositoryId}/branches</code>, and loads the pages on demand. */
  public Items<RepositoryBranch> branchesAll(String repositoryId, RepositoriesBranchesParams params, CallOption... options) {
    return new Items<>(caller, RepositoryBranch.class, () -> new Call("GET", "/api/v1/repositories/{repositoryId}/branches", Call.Mode.PLAIN, options, 200).path("repositoryId", repositoryId).query("limit", params.limit()).query("cursor", params.cursor()).query("includeRemote", params.includeRemote()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/repositories/{repositoryId}/branches</code>, and loads the pages on demand. */
  public Items<RepositoryBranch> branchesAll(String repositoryId, CallOption... options) {
    return new Items<>(caller, RepositoryBranch.class, () -> new Call("GET", "/api/v1/repositories/{repositoryId}/branches", Call.Mode.PLAIN, options, 200).path("repositoryId", repositoryId));
  }

  /**
   * Compares the checked-out branch of a folder with its upstream. This shows where a session with {@code preferUpstream} would begin. The gateway
   * first fetches into its mirror, and waits up to 3 seconds for that. Fails with {@code INVALID_STATE} until the folder is mirrored.
   * <p><code>GET /api/v1/repositories/{repositoryId}/upstream</code>. Requires {@code session:create}.
   */
  public RepositoryUpstream upstream(String repositoryId, CallOption... options) {
    return caller.fetch(RepositoryUpstream.class, new Call("GET", "/api/v1/repositories/{repositoryId}/upstream", Call.Mode.PLAIN, options, 200).path("repositoryId", repositoryId));
  }

  /**
   * Finds files and folders that a new session would have by their paths. Fails with {@code NOT_FOUND} if the branch or tag does not exist, and
   * for a URL with {@code INVALID_STATE} until it is mirrored.
   * <p><code>GET /api/v1/repositories/{repositoryId}/files/matches</code>. Requires {@code session:create}.
   */
  public PathMatches findFiles(String repositoryId, RepositoriesFindFilesParams params, CallOption... options) {
    return caller.fetch(PathMatches.class, new Call("GET", "/api/v1/repositories/{repositoryId}/files/matches", Call.Mode.PLAIN, options, 200).path("repositoryId", repositoryId).query("query", params.query()).query("ref", params.ref()).query("includeUncommitted", params.includeUncommitted()));
  }

  /**
   * Finds files and folders that a new session would have by their paths. Fails with {@code NOT_FOUND} if the branch or tag does not exist, and
   * for a URL with {@code INVALID_STATE} until it is mirrored.
   * <p><code>GET /api/v1/repositories/{repositoryId}/files/matches</code>. Requires {@code session:create}.
   */
  public PathMatches findFiles(String repositoryId, CallOption... options) {
    return caller.fetch(PathMatches.class, new Call("GET", "/api/v1/repositories/{repositoryId}/files/matches", Call.Mode.PLAIN, options, 200).path("repositoryId", repositoryId));
  }
}
