import { expect, test } from "vitest";
import { isConditionFailure, isDelayed, LeftClusterError, StorageError, toStorageError } from "./storage-error.ts";

const withCode = (code: string, message = "No.") => Object.assign(new Error(message), { code });

test.each([
  ["full", ["SQLITE_FULL", "SQLITE_IOERR_WRITE", "SQLITE_IOERR_SHMOPEN", "SQLITE_IOERR_SHMSIZE", "ENOSPC", "EDQUOT", "EFBIG"]],
  ["corrupt", ["SQLITE_CORRUPT", "SQLITE_CORRUPT_INDEX", "SQLITE_NOTADB"]],
  ["failed", ["SQLITE_IOERR_READ", "SQLITE_BUSY", "EACCES"]],
])("the codes of the failure %s", (failure, codes) => {
  expect(codes.map((code) => toStorageError(withCode(code)).failure)).toEqual(codes.map(() => failure));
});

test("the message of any other error has its code once", () => {
  const errors = [withCode("EACCES"), withCode("EACCES", "EACCES: open"), new Error("No."), "Text."];
  expect(errors.map((error) => toStorageError(error).message)).toEqual(["EACCES: No.", "EACCES: open", "No.", "Text."]);
});

test("a storage error keeps its failure, by which it is recognized", () => {
  const errors = [new StorageError("delayed", ""), new StorageError("condition", ""), new StorageError("full", ""), new LeftClusterError()];
  expect(errors.map((error) => toStorageError(error).failure)).toEqual(["delayed", "condition", "full", "away"]);
  expect(errors.map(isDelayed)).toEqual([true, false, false, false]);
  expect(errors.map(isConditionFailure)).toEqual([false, true, false, false]);
});
