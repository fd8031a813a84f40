import { buffer } from "node:stream/consumers";
import iconv from "iconv-lite";
import { ZipFile } from "yazl";
import type { Skill } from "../../../../generated/gateway/types.ts";
import type { TestGateway } from "../../../test/fixtures/test-gateway.ts";

/** Content of an entry, or content that is not compressed, with the mode of a Unix file; null for a folder. */
type Content = string | Buffer | null | { readonly content: string; readonly mode: number };

/** Returns a ZIP archive. */
export async function zipOf(entries: Readonly<Record<string, Content>>): Promise<Buffer<ArrayBuffer>> {
  const zip = new ZipFile();
  for (const [path, entry] of Object.entries(entries)) {
    if (entry === null) zip.addEmptyDirectory(path);
    else if (typeof entry === "string" || Buffer.isBuffer(entry)) zip.addBuffer(Buffer.from(entry), path, { mode: 0o100644 });
    else zip.addBuffer(Buffer.from(entry.content), path, { mode: entry.mode, compress: false });
  }
  zip.end();
  return Buffer.from(await buffer(zip.outputStream));
}

/** Returns a ZIP archive that does not declare the encoding of its names, as those of macOS and Windows. */
export async function zipWithNamesIn(encoding: string, entries: Readonly<Record<string, Content>>): Promise<Buffer<ArrayBuffer>> {
  const files = Object.entries(entries).map(([path, content], index) => {
    const name = iconv.encode(path, encoding);
    return { name, content, placeholder: `~${index}`.padEnd(name.length, "~") };
  });
  const archive = await zipOf(Object.fromEntries(files.map(({ placeholder, content }) => [placeholder, content])));
  for (const { name, placeholder } of files) {
    // Distance from the byte with the UTF-8 flag to the name, in the local header and in the central directory.
    for (const distance of [23, 37]) {
      const at = archive.indexOf(placeholder);
      archive[at - distance] = 0;
      name.copy(archive, at);
    }
  }
  return archive;
}

/** Returns a `SKILL.md`. */
export function skillText(name: string, description = `Knows ${name}.`): string {
  return `---\nname: ${name}\ndescription: ${description}\n---\nDo it.\n`;
}

export function formOf(files: Readonly<Record<string, string | Buffer<ArrayBuffer>>>): FormData {
  const form = new FormData();
  for (const [path, content] of Object.entries(files)) form.append("file", new Blob([content]), path);
  return form;
}

export interface SkillReply {
  readonly status: number;
  readonly headers: Headers;
  readonly body: Skill & { readonly code?: string; readonly detail?: string };
}

/** Uploads a skill. @param path replaces the skill with this path */
export async function uploadSkill(
  { url }: Pick<TestGateway, "url">,
  form: FormData,
  { token = "acme~ada", path = "", headers = {} }: { token?: string; path?: string; headers?: Record<string, string> } = {},
): Promise<SkillReply> {
  const response = await fetch(`${url}/api/v1/skills${path}`, {
    method: path === "" ? "POST" : "PUT",
    headers: { authorization: `Bearer ${token}`, ...headers },
    body: form,
  });
  return { status: response.status, headers: response.headers, body: (await response.json()) as SkillReply["body"] };
}
