/** The functions of SQLite that the statements of registries use. */
export const SQLITE_FUNCTIONS = `
  CREATE FUNCTION max(a bigint, b bigint) RETURNS bigint IMMUTABLE RETURN CASE WHEN a >= b THEN a WHEN a < b THEN b END;
  CREATE FUNCTION min(a bigint, b bigint) RETURNS bigint IMMUTABLE RETURN CASE WHEN a <= b THEN a WHEN a > b THEN b END;
`;
