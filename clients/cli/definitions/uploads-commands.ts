import type { Argument, Command } from "./command.ts";
import { COMMON } from "./shared-options.ts";

const FILE: Argument = { name: "NAME|ID" };

/** Commands for the uploaded files of the tenant. Those of a session's workspace are `files`. */
export const UPLOADS_COMMANDS: readonly Command[] = [
  {
    name: "uploads list",
    about: "list the uploaded files of the tenant",
    example: "diminuendo uploads list --deleted",
    options: {
      deleted: { type: "boolean", about: "list the deleted files that you can restore" },
      unfinished: { type: "boolean", about: "list your unfinished uploads" },
      all: { type: "boolean", about: "with --unfinished, those of all users" },
      ...COMMON,
    },
  },
  {
    name: "uploads add",
    about: "upload a file, and print its ID",
    details: "The file stays until somebody deletes it. If the upload is interrupted, the same command continues it.",
    example: "diminuendo uploads add report.pdf",
    arguments: [{ name: "PATH" }],
    options: { name: { type: "string", value: "NAME", about: "name of the file at the gateway" }, ...COMMON },
  },
  {
    name: "uploads get",
    about: "download an uploaded file",
    example: "diminuendo uploads get report.pdf --output copy.pdf",
    arguments: [FILE],
    options: { output: { type: "string", short: "o", value: "FILE", about: "write to this file instead of standard output" }, ...COMMON },
  },
  {
    name: "uploads link",
    about: "print a link by which anybody can download a file for a while",
    example: "diminuendo uploads link report.pdf --minutes 60",
    arguments: [FILE],
    options: { minutes: { type: "string", value: "COUNT", about: "time until the link expires, at most 60 (default: 5)" }, ...COMMON },
  },
  {
    name: "uploads delete",
    about: "delete an uploaded file, or discard an unfinished upload",
    details: "A deleted file can be restored for 7 days, and counts against the quota until then.",
    example: "diminuendo uploads delete report.pdf",
    arguments: [FILE],
    options: { permanent: { type: "boolean", about: "remove it at once, also if it is deleted already" }, ...COMMON },
  },
  {
    name: "uploads restore",
    about: "restore a deleted file",
    example: "diminuendo uploads restore report.pdf",
    arguments: [FILE],
    options: COMMON,
  },
  { name: "uploads usage", about: "show how much of the quota for files is used", example: "diminuendo uploads usage", options: COMMON },
];
