import { CompactedError } from "#concordance-client";
import { LIMITS as STORE } from "../../../generated/concordance/limits.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { CoalescedTask } from "../../core/util/queues.ts";
import type { ConnectStore } from "../../features/settings/store-connection.ts";
import type { Database } from "../database/database.ts";
import { ChangeFeed } from "./change-feed.ts";
import { DatabaseEntries, type HistoryBounds } from "./database-entries.ts";
import { hasAll, isWithin, readHistory, tenantNamespace } from "./history-page.ts";
import { StoreLink } from "./store-link.ts";

export interface DatabaseStoreOptions extends Pick<ModuleContext, "gateways" | "logger"> {
  readonly database: Pick<Database, "once">;
  /** Defaults to the bounds of Concordance. */
  readonly bounds?: HistoryBounds;
  /** Returns the time limit of a call, in ms. `configTimeout` by default. */
  readonly timeoutMs?: () => number;
}

/** Notification that the configuration has changed. */
const CHANGED = "configuration/changed";
const BOUNDS: HistoryBounds = { changes: STORE.changeLogChanges, bytes: STORE.changeLogValueBytes };
/** Time after which the connection of a statement is given up, in ms. The call has failed before, unless this process was paused. */
const RESPONSE_MS = 3 * LIMITS.configTimeout;
const POSITION = "SELECT json_build_object('clusterId', id, 'revision', revision) AS result FROM config_state";

/** Connects to the configuration store in the database of the cluster. */
export function databaseStore(options: DatabaseStoreOptions): ConnectStore {
  const { database, gateways, logger, bounds = BOUNDS, timeoutMs = () => LIMITS.configTimeout } = options;
  return (onState) => {
    const link = new StoreLink({ run: (sql, params) => database.once(sql, params, RESPONSE_MS), timeoutMs, onState });
    const feed = new ChangeFeed({ link, expire: () => entries.expire(), logger });
    const announce = new CoalescedTask(() => gateways.publish(CHANGED, null));
    const entries: DatabaseEntries = new DatabaseEntries(link, bounds, () => {
      feed.wake();
      void announce.run();
    });
    gateways.subscribe(CHANGED, () => feed.wake());
    const { mget, list, set, delete: remove, batch } = entries;
    return {
      client: { mget, list, set, delete: remove, batch, watch: feed.watch },
      history: {
        get isClosed() {
          return link.isClosed;
        },
        async read(namespace, since) {
          const page = await readHistory(link, [tenantNamespace(namespace)], since);
          if (!hasAll(page, since)) throw new CompactedError("The changes were compacted.", page.compactedTo);
          return { changes: page.changes.filter((change) => isWithin(change, namespace)), revision: page.revision };
        },
      },
      position: () => link.read(POSITION, []),
      namespaces: entries.namespaces,
      deleteTree: (root) => link.read("SELECT config_erase($1) AS result", [root]),
      close() {
        link.close();
        feed.close();
      },
    };
  };
}
