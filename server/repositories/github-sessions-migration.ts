/** Expressions that differ between SQLite and PostgreSQL. */
interface Dialect {
  readonly uuid: string;
  /** Returns the SHA-256 of a text, in hexadecimal. */
  readonly sha256: (text: string) => string;
}

/** As `gitHostOf` for the tenant's GitHub integration, or `UNKNOWN_GITHUB`. */
const SERVER = `coalesce((
  SELECT CASE WHEN api LIKE '%/api/v3' THEN substr(api, 1, length(api) - 7) ELSE replace(api, '://api.', '://') END
  FROM (SELECT rtrim(coalesce(settings ->> 'url', 'https://api.github.com'), '/') AS api FROM integrations WHERE name = 'github') AS connected
), 'https://github.invalid')`;

/** The repositories, with their locations in lower case and without `.git`. */
const REGISTERED = `(
  SELECT id, kind, name, lower(CASE WHEN location LIKE '%.git' THEN substr(location, 1, length(location) - 4) ELSE location END) AS url
  FROM repositories) AS registered`;

const FULL_NAME = "(repository ->> 'owner') || '/' || (repository ->> 'name')";

/**
 * Returns the statements that register the repositories which a tenant's sessions and permission rules name as `owner/name`, whatever
 * their number. They are trusted, because their programs have run so far. A session keeps its branch, and the mirror from which it borrows.
 */
export function registerGithubSessions({ uuid, sha256 }: Dialect): string {
  return `
  INSERT INTO repositories (id, name, kind, location, created_by, created_at, version, is_trusted)
  SELECT ${uuid}, substr(min(full_name), 1, 200), 'github', ${SERVER} || '/' || min(full_name) || '.git', min(user_id), min(created_at), 1, 1
  FROM (
    SELECT ${FULL_NAME} AS full_name, created_by AS user_id, created_at FROM sessions WHERE repository IS NOT NULL
    UNION ALL SELECT repository_name, user_id, created_at FROM permission_rules WHERE repository_id IS NULL
  ) AS used
  WHERE lower(${SERVER} || '/' || full_name) NOT IN (SELECT url FROM ${REGISTERED})
  GROUP BY lower(full_name) ORDER BY min(created_at);

  UPDATE sessions SET repository = NULL, source = '{"repositoryId":"' || registered.id || '","kind":"' || registered.kind
    || '","name":' || json_quote(registered.name) || ',"branch":"diminuendo/' || substr(sessions.id, 1, 8)
    || '","includeUncommitted":false,"mirror":"github-' || substr(${sha256(`lower(${FULL_NAME})`)}, 1, 32)
    || '",' || substr(json_remove(json_remove(repository, '$.owner'), '$.name'), 2)
  FROM ${REGISTERED} WHERE repository IS NOT NULL AND url = lower(${SERVER} || '/' || ${FULL_NAME});

  UPDATE permission_rules SET repository_id = registered.id
  FROM ${REGISTERED} WHERE repository_id IS NULL AND url = lower(${SERVER} || '/' || repository_name);`;
}

/** Gives every session on a repository a `source`. The column `repository` stays empty from now on. */
export const GITHUB_SESSIONS = {
  database: "registry",
  version: 34,
  part: 3,
  sql: registerGithubSessions({ uuid: "random_uuid()", sha256: (text) => `sha256_hex(${text})` }),
} as const;
