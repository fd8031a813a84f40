/** Returns the statements that maintain the index. @param rows turns the call of a function into a table with the column `value` */
export function nameIndexStatements(rows: (call: string) => string) {
  return {
    addTerms: `INSERT INTO session_terms (term, session_id) SELECT value, new.id FROM ${rows("name_terms(new.name)")} WHERE TRUE
      ON CONFLICT DO NOTHING`,
    removeTerms: `DELETE FROM session_terms WHERE session_id = old.id AND term IN (SELECT value FROM ${rows("name_terms(old.name)")})`,
    isNewTerm: "(SELECT count(*) FROM (SELECT 1 FROM session_terms WHERE term = new.term LIMIT 2) AS uses) = 1",
    addSuffixes: `INSERT INTO term_suffixes (suffix, term) SELECT value, new.term FROM ${rows("suffixes_of(new.term)")} WHERE TRUE
      ON CONFLICT DO NOTHING`,
    isUnusedTerm: "NOT EXISTS (SELECT 1 FROM session_terms WHERE term = old.term)",
    removeSuffixes: `DELETE FROM term_suffixes WHERE term = old.term AND suffix IN (SELECT value FROM ${rows("suffixes_of(old.term)")})`,
  };
}

const { addTerms, removeTerms, isNewTerm, addSuffixes, isUnusedTerm, removeSuffixes } = nameIndexStatements((call) => `json_each(${call})`);

/** Index of session names. `name-terms.ts` has its functions. */
export const NAME_INDEX_TABLES = {
  database: "registry",
  version: 26,
  sql: `
  CREATE TABLE session_terms (term TEXT NOT NULL, session_id TEXT NOT NULL, PRIMARY KEY (term, session_id)) STRICT, WITHOUT ROWID;
  CREATE TABLE term_suffixes (suffix TEXT NOT NULL, term TEXT NOT NULL, PRIMARY KEY (suffix, term)) STRICT, WITHOUT ROWID;
  INSERT INTO session_terms SELECT value, sessions.id FROM sessions, json_each(name_terms(name)) ORDER BY 1, 2;
  INSERT INTO term_suffixes SELECT value, term FROM (SELECT DISTINCT term FROM session_terms), json_each(suffixes_of(term)) ORDER BY 1, 2;

  CREATE TRIGGER name_added AFTER INSERT ON sessions BEGIN ${addTerms}; END;
  CREATE TRIGGER name_changed AFTER UPDATE OF name ON sessions WHEN new.name <> old.name BEGIN ${removeTerms}; ${addTerms}; END;
  CREATE TRIGGER name_removed AFTER DELETE ON sessions BEGIN ${removeTerms}; END;
  CREATE TRIGGER term_added AFTER INSERT ON session_terms WHEN ${isNewTerm} BEGIN ${addSuffixes}; END;
  CREATE TRIGGER term_removed AFTER DELETE ON session_terms WHEN ${isUnusedTerm} BEGIN ${removeSuffixes}; END;`,
} as const;
