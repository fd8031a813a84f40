import { registerGithubSessions } from "../../../repositories/github-sessions-migration.ts";
import { ALL_SCOPES, SCOPE, SCOPE_SETTING } from "./scopes.ts";

/** Gives every session on a repository a `source`, as in a registry. */
export const GITHUB_SESSIONS = `
  DO $$
  DECLARE
    former_scope text := coalesce(${SCOPE}, '');
    tenant text;
  BEGIN
    PERFORM set_config('${SCOPE_SETTING}', '${ALL_SCOPES}', true);
    FOREACH tenant IN ARRAY ARRAY(
      SELECT tenant_id FROM registry_sessions WHERE repository IS NOT NULL
      UNION SELECT tenant_id FROM registry_permission_rules WHERE repository_id IS NULL
    ) LOOP
      PERFORM set_config('${SCOPE_SETTING}', tenant, true);
      ${registerGithubSessions({ uuid: "gen_random_uuid()", sha256: (text) => `encode(sha256(convert_to(${text}, 'UTF8')), 'hex')` })}
    END LOOP;
    PERFORM set_config('${SCOPE_SETTING}', former_scope, true);
  END $$;`;
