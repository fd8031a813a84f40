import { NotificationsReplace_body as isSettings } from "../../../generated/gateway/body-validators.js";
import type { NotificationSettings } from "../../../generated/gateway/types.ts";
import type { ConfigStore } from "../settings/config-store.ts";
import { preferencesNamespace } from "../settings/namespaces.ts";
import { DEFAULT_CHANNELS, isTimeZone } from "./routing.ts";

/** Preference that holds the settings. */
const KEY = "notifications";

/** Notification settings of people. All methods throw GatewayError CONFIG_UNAVAILABLE if the configuration store is unavailable. */
export class NotificationSettingsStore {
  readonly #store: ConfigStore;

  constructor(store: ConfigStore) {
    this.#store = store;
  }

  /** Reads the settings of a person. The version is 0 if they have none. */
  async read(tenantId: string, userId: string): Promise<{ settings: NotificationSettings; version: number }> {
    // Does not start the store for people who have never set anything.
    if (!(await this.#store.mayHaveEntries())) return { settings: complete({}), version: 0 };
    const tenant = await this.#store.tenant(tenantId);
    const [entry = null] = await tenant.readNow([{ namespace: preferencesNamespace(tenantId, userId), key: KEY }]);
    // Programs can store anything as a preference.
    const value = structuredClone(entry?.value);
    const settings =
      isSettings(value) && isTimeZone((value as NotificationSettings).timeZone ?? "UTC") ? (value as NotificationSettings) : {};
    return { settings: complete(settings), version: entry?.version ?? 0 };
  }

  /**
   * Replaces the settings of a person. Returns the new version.
   *
   * @param cas expected version
   * @throws GatewayError VERSION_CONFLICT
   */
  async write(tenantId: string, userId: string, settings: NotificationSettings, actor: string, cas: number): Promise<number> {
    const tenant = await this.#store.tenant(tenantId);
    return (await tenant.set(preferencesNamespace(tenantId, userId), KEY, settings, { actor, cas })).version;
  }
}

/** Adds the defaults. */
export function complete(settings: NotificationSettings): NotificationSettings {
  return { timeZone: "UTC", ...settings, channels: { ...structuredClone(DEFAULT_CHANNELS), ...settings.channels } };
}
