import { updateWebFolder, WEB_FOLDERS } from "./update.ts";

await Promise.all(WEB_FOLDERS.map(updateWebFolder));
