import { readConfig } from "../../../core/config/environment.ts";
import { orExit } from "../../bootstrap.ts";
import { configuredAgents, configuredRooms } from "../../configured-files.ts";

// A gateway runs this before it restarts. It is a separate program because the installed version may be newer than the running one.
const config = await orExit(async () => readConfig(process.env));
await orExit(() => configuredAgents(config));
await orExit(() => configuredRooms(config));
