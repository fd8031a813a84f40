import { workerData } from "node:worker_threads";
import type { ThreadOptions } from "../../core/storage/requests.ts";
import { serveCalls } from "../../core/storage/thread.ts";
import type { QueryCalls } from "../../features/search/index/calls.ts";
import { find } from "../../features/search/index/find.ts";
import { suggest } from "../../features/search/index/suggest.ts";
import { CONNECTIONS, Database } from "../database/database.ts";
import { withMatcher } from "./matcher.ts";
import type { ThreadSettings } from "./shared-indexes.ts";

const { connection } = (workerData as ThreadOptions).settings as ThreadSettings;
const database = new Database({ ...connection, connections: CONNECTIONS.searches });

serveCalls<QueryCalls>({
  ping: () => null,
  find: (request) => withMatcher(database, request, (matcher) => find(matcher, request)),
  suggest: (request) => withMatcher(database, request, (matcher) => suggest(matcher, request)),
});
