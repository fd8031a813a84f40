import type { Settings } from "#sdk";
import { rest } from "./rest.ts";
import { afterEarlierSaves, ifUnchanged } from "./unchanged.ts";

/** The settings of the tenant, by key. */
export type SettingValues = Settings["settings"];

/**
 * Changes settings of the tenant, and returns all of them.
 *
 * @param changesOf returns the new values of some keys
 * @param shown see `ifUnchanged`. Absent if the changes build on the current values
 */
export function updateSettings(changesOf: (current: SettingValues) => SettingValues, shown?: SettingValues): Promise<SettingValues> {
  return afterEarlierSaves(async () => {
    const { body, etag } = await rest.tenantSettings.read();
    const settings = changesOf(body.settings);
    const condition = await ifUnchanged(shown ?? body.settings, { body: body.settings, etag }, settings);
    return (await rest.tenantSettings.update({ body: { settings }, ...condition })).body.settings;
  });
}
