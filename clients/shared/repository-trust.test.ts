import { expect, test } from "vitest";
import { isAccepted } from "./repository-trust.ts";

const REQUEST = { repositoryId: "0195893a-6f2c-7b1e-8d43-5a9c1e7f2b60", files: [], moreFiles: 0, commands: [] };

test("a pull request is accepted only with all its versions, whatever the trust of its repository", () => {
  const request = { ...REQUEST, acceptance: { acceptedVersions: ["settings", "code"] } };
  expect(isAccepted(request, { isTrusted: true, acceptedVersions: ["code"] })).toBe(false);
  expect(isAccepted(request, { isTrusted: false, acceptedVersions: ["code", "settings"] })).toBe(true);
});
