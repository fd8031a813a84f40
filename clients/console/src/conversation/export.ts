import type { Session } from "#sdk";
import { saveFile } from "../page/save-file.ts";

/** Saves the conversation of a session as a Markdown file. */
export async function saveExport({ id, name }: Session): Promise<void> {
  const { rest } = await import("../gateway/rest.ts");
  const { body } = await rest.sessions.export({ sessionId: id, format: "markdown" });
  saveFile(await body.blob(), `${name.replaceAll(/[/\\:*?"<>|]/g, " ")}.md`);
}
