import type { Logger } from "../../core/observability/logger.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import type { S3Store } from "../../files/uploads/objects/s3-store.ts";
import type { Database, Query } from "../database/database.ts";

/** The places between which a command copies files. */
export interface TransferPlaces {
  readonly query: Query;
  readonly bucket: S3Store;
  readonly layout: Layout;
}

/** The places in which a gateway keeps files. */
export interface GatewayPlaces extends Omit<TransferPlaces, "query"> {
  /** ID of the gateway. */
  readonly id: string;
  readonly database: Database;
  readonly logger: Logger;
}
