import { readConfig } from "../../../core/config/environment.ts";
import { orExit } from "../../bootstrap.ts";
import { configuredAgents, configuredRooms } from "../../configured-files.ts";
import { HANDS_OVER } from "../../handover/channel.ts";
import { checkSandboxSettings, checkSandboxSupport } from "../../sandbox-setup.ts";

// A gateway runs this before it restarts. It is a separate program because the installed version may be newer than the running one.
const config = await orExit(async () => readConfig(process.env));
const agents = await orExit(() => configuredAgents(config));
await orExit(() => configuredRooms(config));
await orExit(() => checkSandboxSettings(config, agents));
if (config.sandbox.mode === "required") await orExit(() => checkSandboxSupport(config));

process.stdout.write(HANDS_OVER);
