import { expect, test } from "vitest";
import { describeWriteError } from "./log-error.ts";

test.each([
  [
    "SQLITE_FULL",
    "database or disk is full",
    "The log could not be written, because the disk is full (SQLITE_FULL). Make room, then start the node again.",
  ],
  [
    "SQLITE_IOERR_FSYNC",
    "disk I/O error",
    "The log could not be written, because of an error of the disk or file system (SQLITE_IOERR_FSYNC). Check them, then start the node again.",
  ],
  [
    "EACCES",
    "permission denied",
    "The log could not be written, because its folder is not writable (EACCES: permission denied). Check its permissions, then start the node again.",
  ],
  [
    "SQLITE_CORRUPT",
    "database disk image is malformed",
    "The log could not be written: database disk image is malformed (SQLITE_CORRUPT).",
  ],
])("%s is described with its code", (code, message, expected) => {
  expect(describeWriteError(Object.assign(new Error(message), { code }))).toMatchObject({ message: expected, code });
});

test("an error without a code keeps its message", () => {
  expect(describeWriteError(new Error("Entry 7 does not follow entry 2.")).message).toBe(
    "The log could not be written: Entry 7 does not follow entry 2.",
  );
});
