// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Kind of the items that are exported or imported. New versions of the gateway add kinds. */
public final class TransferKind {
  public static final String SESSIONS = "sessions";
  public static final String PROJECTS = "projects";
  public static final String FILES = "files";
  public static final String SKILLS = "skills";
  public static final String AUTOMATIONS = "automations";
  public static final String SETTINGS = "settings";
  public static final String ROLES = "roles";
  public static final String ROOMS = "rooms";
  public static final String REPOSITORIES = "repositories";

  private TransferKind() {}
}
