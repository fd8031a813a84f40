// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Permissions that roles grant to the members of a tenant. */
public final class Permission {
  public static final String SESSION_CREATE = "session:create";
  public static final String SESSION_READ = "session:read";
  public static final String SESSION_WRITE = "session:write";
  public static final String SESSION_DELETE = "session:delete";
  public static final String SESSION_DELETE_OWN = "session:delete_own";
  public static final String SESSION_ARCHIVE = "session:archive";
  public static final String SESSION_STEER = "session:steer";
  public static final String SESSION_MANAGE = "session:manage";
  public static final String HOST_GRANT = "host:grant";
  public static final String MEMBER_READ = "member:read";
  public static final String MEMBER_WRITE = "member:write";
  public static final String MEMBER_DELETE = "member:delete";
  public static final String BILLING_READ = "billing:read";
  public static final String BILLING_READ_OWN = "billing:read_own";
  public static final String BILLING_WRITE = "billing:write";
  public static final String TENANT_ADMIN = "tenant:admin";
  public static final String PROJECT_READ = "project:read";
  public static final String PROJECT_WRITE = "project:write";
  public static final String PROJECT_MANAGE = "project:manage";
  public static final String AUTOMATION_READ = "automation:read";
  public static final String AUTOMATION_WRITE = "automation:write";
  public static final String AUTOMATION_MANAGE = "automation:manage";
  public static final String SKILL_READ = "skill:read";
  public static final String SKILL_WRITE = "skill:write";
  public static final String SKILL_MANAGE = "skill:manage";
  public static final String FILE_READ = "file:read";
  public static final String FILE_WRITE = "file:write";
  public static final String FILE_MANAGE = "file:manage";
  public static final String ROOM_READ = "room:read";
  public static final String ROOM_WRITE = "room:write";
  public static final String ROOM_CREATE = "room:create";
  public static final String ROOM_MANAGE = "room:manage";
  public static final String CREDENTIAL_READ = "credential:read";
  public static final String CREDENTIAL_MANAGE = "credential:manage";
  public static final String INTEGRATION_MANAGE = "integration:manage";
  public static final String CONFIG_READ = "config:read";
  public static final String CONFIG_WRITE = "config:write";
  public static final String CONFIG_MANAGE = "config:manage";
  public static final String AUDIT_READ = "audit:read";

  private Permission() {}
}
