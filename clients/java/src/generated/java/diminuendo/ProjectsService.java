// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#projects}. */
public final class ProjectsService {
  private final Caller caller;

  ProjectsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the tenant's projects, sorted by ID.
   * <p>{@code GET /api/v1/projects}. Requires {@code project:read}.
   */
  public ProjectPage list(ProjectsListParams params, CallOption... options) {
    return caller.fetch(ProjectPage.class, new Call("GET", "/api/v1/projects", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the tenant's projects, sorted by ID.
   * <p>{@code GET /api/v1/projects}. Requires {@code project:read}.
   */
  public ProjectPage list(CallOption... options) {
    return caller.fetch(ProjectPage.class, new Call("GET", "/api/v1/projects", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/projects}, and loads the pages on demand. */
  public Items<Project> listAll(ProjectsListParams params, CallOption... options) {
    return new Items<>(caller, Project.class, () -> new Call("GET", "/api/v1/projects", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/projects}, and loads the pages on demand. */
  public Items<Project> listAll(CallOption... options) {
    return new Items<>(caller, Project.class, () -> new Call("GET", "/api/v1/projects", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Creates a project.
   * <p>{@code POST /api/v1/projects}. Requires {@code project:write}.
   */
  public Project create(NewProject body, CallOption... options) {
    return caller.fetch(Project.class, new Call("POST", "/api/v1/projects", Call.Mode.KEYED, options, 201).json(body));
  }

  /**
   * Returns a project. Fails with {@code NOT_FOUND} if it does not exist.
   * <p><code>GET /api/v1/projects/{projectId}</code>. Requires {@code project:read}.
   */
  public Project read(String projectId, CallOption... options) {
    return caller.fetch(Project.class, new Call("GET", "/api/v1/projects/{projectId}", Call.Mode.PLAIN, options, 200).path("projectId", projectId));
  }

  /**
   * Updates a project. Omitted fields stay unchanged. Fails with {@code NOT_FOUND} if the project does not exist.
   * <p><code>PATCH /api/v1/projects/{projectId}</code>. Requires {@code project:write}.
   */
  public Project update(String projectId, ProjectPatch body, CallOption... options) {
    return caller.fetch(Project.class, new Call("PATCH", "/api/v1/projects/{projectId}", Call.Mode.KEYED, options, 200).path("projectId", projectId).json(body));
  }

  /**
   * Deletes a project and its configuration. Its sessions are kept, including their {@code projectId}. While automations or integrations use it,
   * the request fails with {@code CONFLICT}, which names them.
   * <p><code>DELETE /api/v1/projects/{projectId}</code>. Requires {@code project:manage}.
   */
  public void delete(String projectId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/projects/{projectId}", Call.Mode.KEYED, options, 204).path("projectId", projectId));
  }
}
