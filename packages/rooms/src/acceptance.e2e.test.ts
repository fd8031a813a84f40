import { acceptance } from "./testing/acceptance.ts";
import { startEmbedded } from "./testing/start-embedded.ts";

acceptance("the embedded library", () => startEmbedded(process.execPath));
