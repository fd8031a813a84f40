import { readHomeFile } from "../../agents/home/home-files.ts";
import { isRecord } from "../../core/util/is-record.ts";
import { parsedRecord } from "../../core/util/parsed-json.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import { listFiles } from "../../sessions/agent/sign-in-home.ts";

/** Names of fields with secrets, such as `refresh_token` and `primaryApiKey`. */
const SECRET_FIELD = /(?:token|key|secret)$|^(?:access|refresh)$/i;

/** Returns the tokens in the files of a stored sign-in, so that sessions do not show them. */
export async function signInSecrets(folder: string): Promise<string[]> {
  const paths = (await listFiles(folder).catch(nullIfMissing)) ?? [];
  const texts = await Promise.all(paths.map(async (path) => (await readHomeFile(folder, path))?.trim() ?? ""));
  // A file with one word is a single token.
  return texts.flatMap((text) => (/^[^\s{]+$/.test(text) ? text : secretsIn(parsedRecord(text))));
}

function secretsIn(value: unknown): string[] {
  if (!isRecord(value)) return [];
  return Object.entries(value).flatMap(([name, field]) =>
    typeof field === "string" && SECRET_FIELD.test(name) ? field : secretsIn(field),
  );
}
