import { inByteOrder, tenantView } from "./scopes.ts";

/** Columns for the failure of a session's latest turn, and for the state of its running review. */
export const OUTCOME_COLUMNS = inByteOrder(`
  ALTER TABLE registry_sessions ADD failure text, ADD review_state text;
  ${tenantView("sessions")}`);
