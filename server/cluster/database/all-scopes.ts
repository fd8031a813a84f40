import type { Query } from "./database.ts";
import { ALL_SCOPES, SCOPE_SETTING } from "./tables/scopes.ts";

/** Makes the rows of all scopes visible for the rest of a transaction. */
export async function showAllScopes(query: Query): Promise<void> {
  await query("SELECT set_config($1, $2, true)", [SCOPE_SETTING, ALL_SCOPES]);
}
