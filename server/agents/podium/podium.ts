import { join } from "node:path";
import type { PodiumConfig } from "../../core/config/podium.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { InstanceRecords } from "./instance-records.ts";
import { PodiumClient } from "./podium-client.ts";

/** Part of `Podium` that agents use. */
export interface PodiumAccess {
  readonly client: PodiumClient;
  readonly records: Pick<InstanceRecords, "add" | "release" | "releaseSession" | "deleteFormer">;
}

/** The Podium that runs agents for this gateway. */
export class Podium implements PodiumAccess {
  readonly config: PodiumConfig;
  readonly client: PodiumClient;
  readonly records: InstanceRecords;

  /** @param dataDir folder with the files of sessions: `FILES_DIR` if it is shared with other gateways */
  constructor(config: PodiumConfig, dataDir: string, { isShared = false } = {}) {
    this.config = config;
    this.client = new PodiumClient(config);
    this.records = new InstanceRecords({ folder: join(dataDir, "podium"), isShared, layout: new Layout(dataDir), client: this.client });
  }
}
