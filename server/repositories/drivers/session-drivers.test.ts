import { expect, test } from "vitest";
import { NO_DRIVERS } from "../../sessions/git/drivers.ts";
import { missingFilter } from "./session-drivers.ts";

test("of the filters that a folder does not define, only those of git-crypt are missing, unless they are declared unneeded", () => {
  const folder = { ...NO_DRIVERS, isComplete: true };
  for (const name of ["git-crypt", "git-crypt-team"]) {
    expect(missingFilter(folder, name, [])).toContain("Run git-crypt unlock");
    expect(missingFilter(folder, name, [name])).toBeNull();
    // A repository on a server has no folder to unlock.
    expect(missingFilter(NO_DRIVERS, name, [])).toContain("--unneeded-filter");
  }
  for (const name of ["indent", "git-cryptic", "my-git-crypt"]) expect(missingFilter(folder, name, [])).toBeNull();
});
