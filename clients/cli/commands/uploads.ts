import type { RestClient, ResumableUpload, UploadedFile } from "#sdk";
import { GatewayError } from "#sdk/shared/errors";
import { sizeText } from "#sdk/view/size-text";
import { columns } from "../../../packages/strings/columns.ts";
import { command } from "../command.ts";
import { CommandError, UsageError } from "../errors.ts";
import { localFile, saveDownload, uploadLocalFile } from "../local-file.ts";
import { OUTPUT_OPTION } from "../options/shared-options.ts";
import { listing, printBody } from "../output.ts";
import { oneLine } from "../style.ts";

const NAME_LENGTH = 255;
const ID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;
const PAGE = { limit: 200 };
const LINK_MINUTES = 60;

/** A file or an unfinished upload. */
type Named = { readonly id: string; readonly name: string };

const FILE = { name: "NAME|ID" };

export const COMMANDS = [
  command({
    name: "uploads list",
    about: "list the uploaded files of the tenant",
    example: "diminuendo uploads list --deleted",
    options: {
      deleted: { about: "list the deleted files that you can restore" },
      unfinished: { about: "list your unfinished uploads" },
      all: { about: "with --unfinished, those of all users" },
    },
    async run({ options, rest }) {
      const { deleted } = options;
      if (deleted && options.unfinished) throw new UsageError("Use either --deleted or --unfinished.");
      const found: (UploadedFile | ResumableUpload)[] = await (options.unfinished
        ? Array.fromAsync(rest.uploads.list({ ...PAGE, all: options.all }))
        : Array.fromAsync(rest.files.list({ ...PAGE, deleted })));
      return listing(
        found,
        ["ID", "SIZE", "UPLOADED", "EXPIRES", "NAME"],
        (file) => [
          file.id,
          "offset" in file ? `${sizeText(file.offset)} of ${sizeText(file.size)}` : sizeText(file.size),
          file.createdAt.slice(0, 10),
          file.expiresAt?.slice(0, 10) ?? "never",
          oneLine(file.name, NAME_LENGTH),
        ],
        deleted || options.unfinished ? "None." : "No files. Add one with: diminuendo uploads add PATH",
      );
    },
  }),
  command({
    name: "uploads add",
    about: "upload a file, and print its ID",
    details: "The file stays until somebody deletes it. If the upload is interrupted, the same command continues it.",
    example: "diminuendo uploads add report.pdf",
    arguments: [{ name: "PATH" }],
    options: { name: { value: "NAME", about: "name of the file at the gateway" } },
    async run({ args: [path], options, rest }) {
      const local = await localFile(path);
      if (local === null) throw new CommandError(`There is no file ${oneLine(path, NAME_LENGTH)}.`);
      const file = await uploadLocalFile(rest, local, { keep: true, name: options.name ?? local.name });
      return { json: file, text: file.id };
    },
  }),
  command({
    name: "uploads get",
    about: "download an uploaded file",
    example: "diminuendo uploads get report.pdf --output copy.pdf",
    arguments: [FILE],
    options: OUTPUT_OPTION,
    async run({ args: [name], options, rest }) {
      const { body: response } = await rest.files.content({ fileId: await findId(name, rest.files.list(PAGE)) });
      const { output } = options;
      if (output !== undefined) await saveDownload((response.body ?? []) as AsyncIterable<Uint8Array>, output);
      else if (!process.stdout.isTTY || response.headers.get("content-type")?.startsWith("text/")) await printBody(response);
      else {
        await response.body?.cancel();
        throw new CommandError("The file is not text. Write it to a file with --output FILE.");
      }
      return {};
    },
  }),
  command({
    name: "uploads link",
    about: "print a link by which anybody can download a file for a while",
    example: "diminuendo uploads link report.pdf --minutes 60",
    arguments: [FILE],
    options: {
      minutes: { value: "COUNT", about: "time until the link expires, at most 60 (default: 5)", isCount: true },
    },
    async run({ args: [name], options, rest }) {
      const { minutes } = options;
      if (minutes !== undefined && minutes > LINK_MINUTES) throw new UsageError(`--minutes must be at most ${LINK_MINUTES}.`);
      const fileId = await findId(name, rest.files.list(PAGE));
      const { body } = await rest.files.sign({ fileId, body: minutes === undefined ? {} : { expiresInSeconds: minutes * 60 } });
      return { json: body, text: body.url };
    },
  }),
  command({
    name: "uploads delete",
    about: "delete an uploaded file, or discard an unfinished upload",
    details: "A deleted file can be restored for 7 days, and counts against the quota until then.",
    example: "diminuendo uploads delete report.pdf",
    arguments: [FILE],
    options: { permanent: { about: "remove it at once, also if it is deleted already" } },
    async run({ args: [name], options, rest }) {
      const { permanent } = options;
      const deleted = permanent ? [rest.files.list({ ...PAGE, deleted: true })] : [];
      const id = await findId(name, rest.files.list(PAGE), ...deleted, rest.uploads.list(PAGE));
      const outcome = await deleteFileOrUpload(rest, id, permanent);
      return { json: { id, deleted: true }, note: `${outcome}` };
    },
  }),
  command({
    name: "uploads restore",
    about: "restore a deleted file",
    example: "diminuendo uploads restore report.pdf",
    arguments: [FILE],
    async run({ args: [name], rest }) {
      const { files } = rest;
      const { body } = await files.restore({ fileId: await findId(name, files.list({ ...PAGE, deleted: true })) });
      return { json: body, note: `Restored ${oneLine(body.name, NAME_LENGTH)}.` };
    },
  }),
  command({
    name: "uploads usage",
    about: "show how much of the quota for files is used",
    example: "diminuendo uploads usage",
    async run({ rest }) {
      const { body } = await rest.files.usage();
      const { usedBytes, quotaBytes, deletedBytes, reservedBytes, importedSessionBytes = 0, roomHistoryBytes = 0, files } = body;
      const rows = [
        ["Used", `${sizeText(body.totalBytes ?? usedBytes)} of ${sizeText(quotaBytes)}`],
        [`Files (${files})`, sizeText(usedBytes - deletedBytes - reservedBytes)],
        ["Deleted files", sizeText(deletedBytes)],
        ["Unfinished uploads", sizeText(reservedBytes)],
        ["Imported sessions", sizeText(importedSessionBytes)],
        ["Room history", sizeText(roomHistoryBytes)],
      ];
      return { json: body, text: columns(rows) };
    },
  }),
];

/** Returns a sentence about what was deleted. */
async function deleteFileOrUpload(rest: RestClient, id: string, permanent: boolean): Promise<string> {
  try {
    await rest.files.delete({ fileId: id, permanent });
    return permanent ? "Removed the file permanently." : `Deleted the file. Restore it with: diminuendo uploads restore ${id}`;
  } catch (error) {
    if (!(error instanceof GatewayError && error.code === "FILE_NOT_FOUND")) throw error;
    await rest.uploads.delete({ uploadId: id }).catch((other: unknown) => {
      throw other instanceof GatewayError && other.code === "NOT_FOUND" ? error : other;
    });
    return "Discarded the upload.";
  }
}

/** Returns the ID that a name or ID stands for. @throws CommandError unless exactly one item of the lists has the name */
async function findId(given: string, ...lists: AsyncIterable<Named>[]): Promise<string> {
  if (ID.test(given)) return given;
  const found = (await Promise.all(lists.map((list) => Array.fromAsync(list))))
    .flat()
    .filter(({ name }) => name === given.normalize("NFC"));
  const [first, second] = found;
  const name = oneLine(given, NAME_LENGTH);
  if (first === undefined) throw new CommandError(`There is no such file: ${name}. List the files with: diminuendo uploads list`);
  if (second === undefined) return first.id;
  throw new CommandError(`${found.length} files are named ${name}. Use an ID, newest first:\n${found.map(({ id }) => id).join("\n")}`);
}
