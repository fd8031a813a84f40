import { open, readFile } from "node:fs/promises";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ReceivedFile } from "../../../generated/runtime/operation-types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { unpack } from "./archive.ts";
import { checkPath, invalidSkill, isIgnored, quoted, SKILL_FILE } from "./file-rules.ts";
import { type RawFile, type SkillFiles, skillFiles } from "./skill-files.ts";

/** First bytes of a ZIP archive, an empty one, and one that was split, in hexadecimal. */
const ZIP_MARKS = ["504b0304", "504b0506", "504b0708"];

/**
 * Reads a skill from a form with a ZIP archive, or with its files.
 *
 * @throws GatewayError INVALID_MESSAGE that names the problem and the remedy; FILE_TOO_LARGE
 */
export async function uploadedSkill(received: readonly ReceivedFile[]): Promise<SkillFiles> {
  const [first] = received;
  if (first === undefined || received.length > 1 || !(await isArchive(first))) return skillFiles(await plainFiles(received));
  if (first.size > LIMITS.skillBytes) {
    throw new GatewayError("FILE_TOO_LARGE", `The archive exceeds the maximum size of ${LIMITS.skillBytes} bytes.`);
  }
  return skillFiles(await unpack(first.path));
}

async function plainFiles(received: readonly ReceivedFile[]): Promise<RawFile[]> {
  const wanted = received.filter(({ name, givenName = name }) => !isIgnored(givenName));
  const [first] = wanted;
  if (wanted.length === 1 && first !== undefined && !/\.md$/i.test(first.name)) {
    throw invalidSkill(
      `${quoted(first.name)} is not a ZIP archive. Upload the folder of the skill, a ZIP archive of it, or its ${SKILL_FILE}.`,
    );
  }
  return Promise.all(
    wanted.map(async ({ name, givenName = name, path }) => ({
      path: checkPath(givenName),
      content: await readFile(path),
      isExecutable: false,
    })),
  );
}

async function isArchive({ path }: ReceivedFile): Promise<boolean> {
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read({ buffer: Buffer.alloc(4) });
    return ZIP_MARKS.includes(buffer.toString("hex", 0, bytesRead));
  } finally {
    await file.close();
  }
}
