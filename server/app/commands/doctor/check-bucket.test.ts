import { expect, test } from "vitest";
import { remedyFor } from "./check-bucket.ts";

test.each([
  [
    "SecondLevelDomainForbidden: Please use virtual hosted style to access.",
    "s3.example",
    "path",
    /^The service needs.*addressing=virtual/,
  ],
  ["AccessDenied: Virtual host domain is required", "s3.example", "path", /^The service needs.*addressing=virtual/],
  ["NoSuchKey: No such key", "files.s3.example", "path", /^Remove "files\."/],
  ["ENOTFOUND: getaddrinfo", "s3.example", "virtual", /files\.s3\.example, use addressing=path/],
  ["Unknown: UnknownError", "s3.example", "path", /^Check the endpoint.*addressing=virtual/],
] as const)("%s has a remedy", (cause, host, addressing, remedy) => {
  expect(remedyFor(cause, { name: "files", endpoint: `https://${host}`, addressing })).toMatch(remedy);
});
