import { fileURLToPath } from "node:url";
import { acceptance } from "../../../packages/rooms/src/testing/acceptance.ts";
import { startEmbedded } from "../../../packages/rooms/src/testing/start-embedded.ts";

acceptance("@diminuendo/rooms on Bun", () => startEmbedded(fileURLToPath(new URL("./node_modules/.bin/bun", import.meta.url))));
