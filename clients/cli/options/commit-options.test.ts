import { expect, test } from "vitest";
import { GatewayError } from "#sdk";
import { sendCommit } from "./commit-options.ts";

const [HEAD, OLDER, REWOUND] = ["abcd1", "abcd2", "eeee"].map((start) => start.padEnd(40, "0")) as [string, string, string];
const commits = async () => ({ head: HEAD, commits: [HEAD, OLDER].map((commit) => ({ commit, subject: "" })) });

/** Sends to a branch that is at a commit which the new one lacks. */
function replace(current: string, options: { commit: string; replaces?: string }) {
  return sendCommit(options, commits, async (update) => {
    if (update.replaces === current) return update.commit;
    throw new GatewayError({
      code: "CONFLICT",
      message: "Diverged.",
      details: [{ path: "/body/replaces", message: `must be ${current}` }],
    });
  });
}

test("HEAD and the first digits stand for commits, and replace no other commit", async () => {
  expect(await replace(REWOUND, { commit: "HEAD", replaces: "eeee000000" })).toBe(HEAD);
  expect(await replace(HEAD, { commit: "abcd2", replaces: "HEAD" })).toBe(OLDER);
  await expect(replace(REWOUND, { commit: "HEAD" })).rejects.toThrow("Diverged.");
  await expect(replace(REWOUND, { commit: "HEAD", replaces: "eeee1" })).rejects.toThrow("Diverged.");
  await expect(replace(REWOUND, { commit: "HEAD", replaces: "" })).rejects.toThrow("--replaces must be");
  await expect(replace(REWOUND, { commit: "abcd" })).rejects.toThrow("Several commits");
  await expect(replace(REWOUND, { commit: "ffff" })).rejects.toThrow("no commit ffff");
});
