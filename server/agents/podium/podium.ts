import { existsSync } from "node:fs";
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

  constructor(config: PodiumConfig, dataDir: string) {
    const layout = new Layout(dataDir);
    this.config = config;
    this.client = new PodiumClient(config);
    this.records = new InstanceRecords({
      folder: layout.podiumInstances,
      hasSession: (id) => existsSync(layout.session(id)),
      client: this.client,
    });
  }
}
