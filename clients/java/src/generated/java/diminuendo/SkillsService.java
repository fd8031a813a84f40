// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.io.InputStream;
import java.util.List;

/** The endpoints of {@link Services#skills}. */
public final class SkillsService {
  private final Caller caller;

  SkillsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the tenant's skills, sorted by name. At most one of {@code projectId} and {@code sessionId} can be given.
   * <p>{@code GET /api/v1/skills}. Requires {@code skill:read}.
   */
  public SkillPage list(SkillsListParams params, CallOption... options) {
    return caller.fetch(SkillPage.class, new Call("GET", "/api/v1/skills", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("projectId", params.projectId()).query("sessionId", params.sessionId()));
  }

  /**
   * Lists the tenant's skills, sorted by name. At most one of {@code projectId} and {@code sessionId} can be given.
   * <p>{@code GET /api/v1/skills}. Requires {@code skill:read}.
   */
  public SkillPage list(CallOption... options) {
    return caller.fetch(SkillPage.class, new Call("GET", "/api/v1/skills", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/skills}, and loads the pages on demand. */
  public Items<Skill> listAll(SkillsListParams params, CallOption... options) {
    return new Items<>(caller, Skill.class, () -> new Call("GET", "/api/v1/skills", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("projectId", params.projectId()).query("sessionId", params.sessionId()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/skills}, and loads the pages on demand. */
  public Items<Skill> listAll(CallOption... options) {
    return new Items<>(caller, Skill.class, () -> new Call("GET", "/api/v1/skills", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Uploads a skill. Agents get it once it is enabled. The body is a form ({@code multipart/form-data}) with a ZIP archive, or with the files
   * of the skill, whose names are their paths. The files can be in one folder. Another name of the folder and texts that are too long
   * are corrected, with {@code warnings}. Fails with {@code CONFLICT} if a skill of this name exists, and with {@code FILE_TOO_LARGE} beyond {@code skillBytes},
   * {@code skillUnpackedBytes} or {@code skillTextBytes}.
   * <p>{@code POST /api/v1/skills}. Requires {@code skill:write}.
   */
  public Skill create(List<FileUpload> body, CallOption... options) {
    return caller.fetch(Skill.class, new Call("POST", "/api/v1/skills", Call.Mode.KEYED, options, 201).files(body));
  }

  /**
   * Returns a skill with its instructions.
   * <p><code>GET /api/v1/skills/{skillId}</code>. Requires {@code skill:read}.
   */
  public SkillContent read(String skillId, CallOption... options) {
    return caller.fetch(SkillContent.class, new Call("GET", "/api/v1/skills/{skillId}", Call.Mode.PLAIN, options, 200).path("skillId", skillId));
  }

  /**
   * Replaces the files of a skill. The body is the same as for an upload. Agents get the new files when they start the next time. If the
   * name changes, the skill keeps its ID and its settings.
   * <p><code>PUT /api/v1/skills/{skillId}</code>. Requires {@code skill:write}.
   */
  public Skill replace(String skillId, List<FileUpload> body, CallOption... options) {
    return caller.fetch(Skill.class, new Call("PUT", "/api/v1/skills/{skillId}", Call.Mode.KEYED, options, 200).path("skillId", skillId).files(body));
  }

  /**
   * Deletes a skill. It is removed from the workspace of a session when its agent starts the next time.
   * <p><code>DELETE /api/v1/skills/{skillId}</code>. Requires {@code skill:manage}.
   */
  public void delete(String skillId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/skills/{skillId}", Call.Mode.KEYED, options, 204).path("skillId", skillId));
  }

  /**
   * Downloads a skill as a ZIP archive with its folder.
   * <p><code>GET /api/v1/skills/{skillId}/content</code>. Requires {@code skill:read}.
   */
  public InputStream content(String skillId, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/skills/{skillId}/content", Call.Mode.PLAIN, options, 200).path("skillId", skillId));
  }

  /**
   * Enables a skill for a session, a project or the whole tenant. Agents get it when they start the next time. Requires {@code session:write}
   * for a session, {@code project:write} for a project, and {@code skill:manage} for the tenant.
   * <p><code>POST /api/v1/skills/{skillId}/enable</code>. Requires {@code skill:write}.
   */
  public Skill enable(String skillId, SkillScope body, CallOption... options) {
    return caller.fetch(Skill.class, new Call("POST", "/api/v1/skills/{skillId}/enable", Call.Mode.KEYED, options, 200).path("skillId", skillId).json(body));
  }

  /**
   * Disables a skill for a session, a project or the whole tenant. Otherwise like {@code enable}.
   * <p><code>POST /api/v1/skills/{skillId}/disable</code>. Requires {@code skill:write}.
   */
  public Skill disable(String skillId, SkillScope body, CallOption... options) {
    return caller.fetch(Skill.class, new Call("POST", "/api/v1/skills/{skillId}/disable", Call.Mode.KEYED, options, 200).path("skillId", skillId).json(body));
  }

  /**
   * Removes the setting of a session or project, so that the one of its project or tenant applies again. Disables the skill if neither
   * is given. Otherwise like {@code enable}.
   * <p><code>POST /api/v1/skills/{skillId}/reset</code>. Requires {@code skill:write}.
   */
  public Skill reset(String skillId, SkillScope body, CallOption... options) {
    return caller.fetch(Skill.class, new Call("POST", "/api/v1/skills/{skillId}/reset", Call.Mode.KEYED, options, 200).path("skillId", skillId).json(body));
  }
}
