import { type RestClient, RestError } from "../../typescript/src/index.ts";
import { sizeText } from "../../typescript/src/view/size-text.ts";
import { UsageError } from "../arguments.ts";
import type { CommandLine } from "../command-line.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { CommandError } from "../failure.ts";
import { localFile, saveDownload, uploadLocalFile } from "../local-file.ts";
import { columns, print, printBody, printJson } from "../output.ts";
import { oneLine } from "../style.ts";
import { restClient } from "./rest-client.ts";

const NAME_LENGTH = 255;
const ID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;
const PAGE = { limit: 200 };
const LINK_MINUTES = 60;

/** A file or an unfinished upload. */
type Named = { readonly id: string; readonly name: string };

export async function list(line: CommandLine): Promise<ExitCode> {
  const rest = restClient(line);
  const deleted = line.has("deleted");
  if (deleted && line.has("unfinished")) throw new UsageError("Use either --deleted or --unfinished.");
  const found = await (line.has("unfinished")
    ? all(rest.uploads.list({ ...PAGE, all: line.has("all") }))
    : all(rest.files.list({ ...PAGE, deleted })));
  const rows = found.map((file) => [
    file.id,
    "offset" in file ? `${sizeText(file.offset)} of ${sizeText(file.size)}` : sizeText(file.size),
    file.createdAt.slice(0, 10),
    file.expiresAt?.slice(0, 10) ?? "never",
    oneLine(file.name, NAME_LENGTH),
  ]);
  if (line.has("json")) printJson(found);
  else if (found.length > 0) print(columns([["ID", "SIZE", "UPLOADED", "EXPIRES", "NAME"], ...rows], process.stdout.columns));
  else process.stderr.write(deleted || line.has("unfinished") ? "None.\n" : "No files. Add one with: diminuendo uploads add PATH\n");
  return EXIT.done;
}

export async function add(line: CommandLine): Promise<ExitCode> {
  const path = line.argument(0);
  const local = await localFile(path);
  if (local === null) throw new CommandError(`There is no file ${oneLine(path, NAME_LENGTH)}.`);
  const file = await uploadLocalFile(restClient(line), local, { keep: true, name: line.text("name") ?? local.name });
  if (line.has("json")) printJson(file);
  else print(file.id);
  return EXIT.done;
}

export async function get(line: CommandLine): Promise<ExitCode> {
  const rest = restClient(line);
  const { body: response } = await rest.files.content({ fileId: await idOf(line, rest.files.list(PAGE)) });
  const output = line.text("output");
  if (output !== undefined) await saveDownload((response.body ?? []) as AsyncIterable<Uint8Array>, output);
  else if (!process.stdout.isTTY || response.headers.get("content-type")?.startsWith("text/")) await printBody(response);
  else {
    await response.body?.cancel();
    throw new CommandError("The file is not text. Write it to a file with --output FILE.");
  }
  return EXIT.done;
}

export async function link(line: CommandLine): Promise<ExitCode> {
  const rest = restClient(line);
  const minutes = line.count("minutes");
  if (minutes !== undefined && minutes > LINK_MINUTES) throw new UsageError(`--minutes must be at most ${LINK_MINUTES}.`);
  const fileId = await idOf(line, rest.files.list(PAGE));
  const { body } = await rest.files.sign({ fileId, body: minutes === undefined ? {} : { expiresInSeconds: minutes * 60 } });
  if (line.has("json")) printJson(body);
  else print(body.url);
  return EXIT.done;
}

export async function remove(line: CommandLine): Promise<ExitCode> {
  const rest = restClient(line);
  const permanent = line.has("permanent");
  const deleted = permanent ? [rest.files.list({ ...PAGE, deleted: true })] : [];
  const id = await idOf(line, rest.files.list(PAGE), ...deleted, rest.uploads.list(PAGE));
  const outcome = await deleteFileOrUpload(rest, id, permanent);
  if (line.has("json")) printJson({ id, deleted: true });
  else process.stderr.write(`${outcome}\n`);
  return EXIT.done;
}

export async function restore(line: CommandLine): Promise<ExitCode> {
  const { files } = restClient(line);
  const { body } = await files.restore({ fileId: await idOf(line, files.list({ ...PAGE, deleted: true })) });
  if (line.has("json")) printJson(body);
  else process.stderr.write(`Restored ${oneLine(body.name, NAME_LENGTH)}.\n`);
  return EXIT.done;
}

export async function usage(line: CommandLine): Promise<ExitCode> {
  const { body } = await restClient(line).files.usage();
  const { usedBytes, quotaBytes, deletedBytes, reservedBytes, files } = body;
  const rows = [
    ["Used", `${sizeText(usedBytes)} of ${sizeText(quotaBytes)}`],
    [`Files (${files})`, sizeText(usedBytes - deletedBytes - reservedBytes)],
    ["Deleted files", sizeText(deletedBytes)],
    ["Unfinished uploads", sizeText(reservedBytes)],
  ];
  if (line.has("json")) printJson(body);
  else print(columns(rows));
  return EXIT.done;
}

/** Returns a sentence about what was deleted. */
async function deleteFileOrUpload(rest: RestClient, id: string, permanent: boolean): Promise<string> {
  try {
    await rest.files.delete({ fileId: id, permanent });
    return permanent ? "Removed the file permanently." : `Deleted the file. Restore it with: diminuendo uploads restore ${id}`;
  } catch (error) {
    if (!(error instanceof RestError && error.code === "FILE_NOT_FOUND")) throw error;
    await rest.uploads.delete({ uploadId: id }).catch((other: unknown) => {
      throw other instanceof RestError && other.code === "NOT_FOUND" ? error : other;
    });
    return "Discarded the upload.";
  }
}

/** Returns the ID that the first argument names. @throws CommandError unless exactly one item of the lists has the name */
async function idOf(line: CommandLine, ...lists: AsyncIterable<Named>[]): Promise<string> {
  const given = line.argument(0);
  if (ID.test(given)) return given;
  const found = (await Promise.all(lists.map(all))).flat().filter(({ name }) => name === given.normalize("NFC"));
  const [first, second] = found;
  const name = oneLine(given, NAME_LENGTH);
  if (first === undefined) throw new CommandError(`There is no such file: ${name}. List the files with: diminuendo uploads list`);
  if (second === undefined) return first.id;
  throw new CommandError(`${found.length} files are named ${name}. Use an ID, newest first:\n${found.map(({ id }) => id).join("\n")}`);
}

async function all<Item>(pages: AsyncIterable<Item>): Promise<Item[]> {
  const items: Item[] = [];
  for await (const item of pages) items.push(item);
  return items;
}
