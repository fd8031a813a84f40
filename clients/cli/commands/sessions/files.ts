import { join } from "node:path";
import { command } from "../../command.ts";
import { CommandError } from "../../errors.ts";
import { formatFiles } from "../../format/listings.ts";
import { saveDownload } from "../../local-file.ts";
import { OUTPUT_OPTION, SESSION } from "../../options/shared-options.ts";
import { printable, styleOf } from "../../output.ts";

export const COMMANDS = [
  command({
    name: "files list",
    about: "list files of a session",
    example: "diminuendo files list $ID src",
    arguments: [SESSION, { name: "FOLDER", isOptional: true }],
    async run({ args: [sessionId, path], rest }) {
      const entries = await Array.fromAsync(rest.sessionFiles.list({ sessionId, path }));
      if (entries.length === 0) return { json: entries, note: "No files." };
      return { json: entries, text: formatFiles(entries, styleOf(process.stdout)) };
    },
  }),
  command({
    name: "files path",
    about: "print the path of a session's workspace, or of a file in it, on your own machine",
    example: "diminuendo files path $ID src/main.ts",
    arguments: [SESSION, { name: "PATH", isOptional: true }],
    async run({ args: [sessionId, file = ""], rest }) {
      const { path: folder } = (await rest.sessionFolders.read({ sessionId })).body;
      if (folder === null)
        throw new CommandError("The session has no workspace on your own machine. Read its files with: diminuendo files get");
      const path = join(folder, file);
      return { json: { path }, text: path };
    },
  }),
  command({
    name: "files get",
    about: "print a file of a session",
    example: "diminuendo files get $ID src/main.ts --version 2",
    arguments: [SESSION, { name: "PATH" }],
    options: {
      version: { value: "NUMBER", about: "an earlier version of the file", isCount: true },
      ...OUTPUT_OPTION,
    },
    async run({ args: [sessionId, path], options, rest }) {
      const { sessionFiles } = rest;
      const place = { sessionId, path };
      const iteration = options.version;
      const { body } = await (iteration === undefined ? sessionFiles.content(place) : sessionFiles.at({ ...place, iteration }));
      const content = Buffer.from(body.content, body.encoding);
      const file = options.output;
      if (file !== undefined) await saveDownload([content], file);
      else if (options.json) return { json: body };
      else if (body.encoding === "utf8") process.stdout.write(printable(body.content));
      else if (process.stdout.isTTY) throw new CommandError("The file is not text. Write it to a file with --output FILE.");
      else process.stdout.write(content);
      return {};
    },
  }),
];
