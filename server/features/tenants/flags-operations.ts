import { isDeepStrictEqual } from "node:util";
import type * as rest from "../../../generated/gateway/operations.ts";
import { serializeFlagsChanged } from "../../../generated/gateway/serializers.ts";
import type { Flag } from "../../../generated/gateway/types.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { checkPreconditions, versioned } from "../../core/request/resource.ts";
import type { Queue } from "../../core/util/queues.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import type { Broadcaster } from "../../sessions/log/broadcaster.ts";
import { enabledFlags, normalizeFlags } from "./flag-rules.ts";
import type { FlagStore, StoredFlags } from "./flag-store.ts";

export interface FlagsOperationsOptions extends Pick<ModuleContext, "now"> {
  readonly store: FlagStore;
  /** Runs changes of the flags one after the other. */
  readonly changes: Queue;
  readonly broadcaster: Pick<Broadcaster, "members" | "announceToEach">;
  readonly sessions: Pick<SessionDirectory, "tenants">;
}

/** REST endpoints of flags. */
export class FlagsOperations implements rest.FlagsOperations<Call> {
  readonly #options: FlagsOperationsOptions;

  constructor(options: FlagsOperationsOptions) {
    this.#options = options;
  }

  async read() {
    return respondWith(await this.#options.store.read());
  }

  write({ body, ...preconditions }: rest.FlagsWriteInput, { actor }: Call) {
    const { store, changes, now } = this.#options;
    const flags = normalizeFlags(body.flags);
    return changes.run("", async () => {
      const before = await store.read();
      checkPreconditions(preconditions, before.version, "flags");
      const after = await store.write(flags, actor, now());
      await this.#announce(before.flags, after.flags);
      return respondWith(after);
    });
  }

  async readEnabled(_input: rest.FlagsReadEnabledInput, { membership }: Call) {
    return { status: 200, body: { flags: enabledFlags((await this.#options.store.read()).flags, membership.tenantId) } } as const;
  }

  /** Takes over the flags that another gateway has stored. */
  follow(before: StoredFlags, after: StoredFlags): Promise<void> {
    this.#options.store.remember(after);
    return this.#announce(before.flags, after.flags);
  }

  /** Sends their flags to the connections of the tenants for which they have changed. */
  async #announce(before: readonly Flag[], after: readonly Flag[]): Promise<void> {
    const { broadcaster, store, sessions } = this.#options;
    const tenantIds = await sessions.tenants();
    // Another gateway may have changed them again meanwhile.
    const { flags: newest } = await store.read();
    for (const tenantId of tenantIds) {
      if (broadcaster.members(tenantId).size === 0) continue;
      if (isDeepStrictEqual(enabledFlags(after, tenantId), enabledFlags(before, tenantId))) continue;
      const frame = textFrame(serializeFlagsChanged({ flags: enabledFlags(newest, tenantId) }));
      broadcaster.announceToEach(tenantId, () => frame);
    }
  }
}

function respondWith({ flags, version }: StoredFlags) {
  return versioned(version, { flags });
}
