import { ALL_SCOPES, SCOPE, SCOPE_SETTING, tenantView } from "./scopes.ts";

/** The time at which a session was imported, as in a registry. */
export const IMPORT_TIMES = `
  ALTER TABLE registry_sessions ADD imported_at bigint;
  ${tenantView("sessions")}
  DO $$
  DECLARE scope text := coalesce(${SCOPE}, '');
  BEGIN
    PERFORM set_config('${SCOPE_SETTING}', '${ALL_SCOPES}', true);
    UPDATE registry_sessions AS imported SET imported_at = (
      SELECT max(time) FROM registry_journal
      WHERE tenant_id = imported.tenant_id AND subject = 'sessions/' || imported.id AND type = 'session.imported')
    WHERE copied_seq > 0 OR last_seq = 0;
    PERFORM set_config('${SCOPE_SETTING}', scope, true);
  END $$;`;
