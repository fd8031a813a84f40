import { statSync } from "node:fs";

/* Preloaded into a gateway process. Its clock is ahead by one second for each byte of the file `SKIPPED_FILE`. */

const { now } = Date;
Date.now = () => now() + 1000 * statSync(process.env.SKIPPED_FILE).size;
