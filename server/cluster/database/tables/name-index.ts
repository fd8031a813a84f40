import { nameIndexStatements } from "../../../sessions/name-index-migration.ts";
import { firstStatistics } from "./first-statistics.ts";
import { trigger } from "./registry-triggers.ts";
import { ALL_SCOPES, inByteOrder, SCOPE, SCOPE_SETTING, scopedToTenant, TENANT } from "./scopes.ts";
import { FOLD_WHOLE } from "./sqlite-functions.ts";

const { addTerms, removeTerms, isNewTerm, addSuffixes, isUnusedTerm, removeSuffixes } = nameIndexStatements((call) => call);

/** The functions of `name-terms.ts`. */
const FUNCTIONS = String.raw`
  CREATE FUNCTION name_terms(whole text) RETURNS TABLE (value text) LANGUAGE plpgsql IMMUTABLE STRICT ROWS 1 AS $$ BEGIN
    ${FOLD_WHOLE}
    RETURN QUERY SELECT DISTINCT substr(word, place, 16)
    FROM regexp_split_to_table(whole, E'[\t-\r \u1680\u2028\u2029\ufeff\ufdd0\ufffd]|\ufdd1[01]') AS word,
      generate_series(1, greatest(1, length(word) - 8), 8) AS place
    WHERE word <> '';
  END $$;
  CREATE FUNCTION suffixes_of(term text) RETURNS TABLE (value text) LANGUAGE plpgsql IMMUTABLE STRICT ROWS 1 AS $$ BEGIN
    RETURN QUERY SELECT DISTINCT substr(term, place, 8) FROM generate_series(1, length(term)) AS place;
  END $$;`;

const TABLES = inByteOrder(`
  CREATE TABLE registry_session_terms (term text, session_id text, ${TENANT}, PRIMARY KEY (tenant_id, term, session_id));
  ${scopedToTenant("session_terms")}
  CREATE TABLE registry_term_suffixes (suffix text, term text, ${TENANT}, PRIMARY KEY (tenant_id, suffix, term));
  ${scopedToTenant("term_suffixes")}`);

const INDEX_EXISTING = `DO $$
  DECLARE
    scope text := ${SCOPE};
  BEGIN
    PERFORM set_config('${SCOPE_SETTING}', '${ALL_SCOPES}', true), set_config('jit', 'off', true);
    INSERT INTO registry_session_terms SELECT value, id, tenant_id FROM registry_sessions, name_terms(name);
    INSERT INTO registry_term_suffixes
    SELECT value, term, tenant_id FROM (SELECT DISTINCT tenant_id, term FROM registry_session_terms) AS terms, suffixes_of(term);
    PERFORM set_config('${SCOPE_SETTING}', scope, true);
  END $$;`;

/** The index of session names, as in version 26 of a registry. The first trigger locks the sessions, so that no name is missed. */
export const NAME_INDEX_TABLES = [
  FUNCTIONS,
  TABLES,
  firstStatistics("relname IN ('registry_session_terms', 'registry_term_suffixes')"),
  trigger("name_added", "INSERT ON registry_sessions", "true", addTerms),
  trigger("name_changed", "UPDATE OF name ON registry_sessions", "new.name <> old.name", `${removeTerms}; ${addTerms}`),
  trigger("name_removed", "DELETE ON registry_sessions", "true", removeTerms),
  INDEX_EXISTING,
  trigger("term_added", "INSERT ON registry_session_terms", "true", `IF ${isNewTerm} THEN ${addSuffixes}; END IF`),
  trigger("term_removed", "DELETE ON registry_session_terms", "true", `IF ${isUnusedTerm} THEN ${removeSuffixes}; END IF`),
].join("\n");
