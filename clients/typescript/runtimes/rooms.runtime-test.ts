import { fileURLToPath } from "node:url";
import { acceptance } from "../../../rooms/src/testing/acceptance.ts";
import { startEmbedded } from "../../../rooms/src/testing/start-embedded.ts";

acceptance("@diminuendo/rooms on Bun", () => startEmbedded(fileURLToPath(new URL("./node_modules/.bin/bun", import.meta.url))));
