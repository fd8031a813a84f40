import { inByteOrder, tenantView } from "./scopes.ts";

/** Columns for the command that starts an application, and for the reviews of set-up files. */
export const REPOSITORY_SETUP_COLUMNS = inByteOrder(`
  ALTER TABLE registry_repositories ADD run_command text, ADD reviewed_setups text;
  ${tenantView("repositories")}`);
