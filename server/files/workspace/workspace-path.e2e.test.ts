import { execFileSync } from "node:child_process";
import { link, mkdir, realpath, rename, rm, symlink, truncate, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setImmediate } from "node:timers/promises";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { normalizePath, openInside, readInside, relativeToWorkspace, resolveInside } from "./workspace-path.ts";

const OUTSIDE = expect.objectContaining({ code: "PATH_OUTSIDE_WORKSPACE" });

/** Creates a workspace, and beside it a folder with a secret file. */
async function workspaceWithSecret(): Promise<{ workspace: string; secrets: string }> {
  const folder = await temporaryFolder();
  const [workspace, secrets] = [join(folder, "workspace"), join(folder, "workspace-secrets")];
  await mkdir(workspace);
  await mkdir(secrets);
  await writeFile(join(secrets, "secret"), "secret");
  return { workspace, secrets };
}

async function contentOf(workspace: string, path: string): Promise<string | null> {
  return (await readInside(workspace, path, 100))?.toString() ?? null;
}

test.each([
  ["", ""],
  [".", ""],
  ["./", ""],
  ["a", "a"],
  ["a/b", "a/b"],
  ["./a//b/.", "a/b"],
  ["a/", "a"],
  ["...", "..."],
  ["..a", "..a"],
  ["a..", "a.."],
  [" ", " "],
  ["a\\b", "a\\b"],
  ["~", "~"],
  ["C:", "C:"],
  ["%2e%2e/a", "%2e%2e/a"],
])("%j is normalized to %j", (given, expected) => {
  expect(normalizePath(given)).toBe(expected);
});

test.each(["..", "../a", "a/..", "a/../b", "a/../../b", "./..", "/", "/a", "//a", "a\0b", "\0", "/..", ".//../x"])(
  "%j leaves the workspace",
  (given) => {
    expect(() => normalizePath(given)).toThrow(OUTSIDE);
  },
);

test("for any input, normalizePath throws, or its result is normalized", async () => {
  const part = fc.oneof(fc.constantFrom("", ".", "..", "...", "a", "\0", "\\", " ", "é", "💡"), fc.string({ maxLength: 5 }));
  await fc.assert(
    fc.property(fc.array(part, { maxLength: 6 }), (parts) => {
      const given = parts.join("/");
      let path: string;
      try {
        path = normalizePath(given);
      } catch (error) {
        expect(error).toBeInstanceOf(GatewayError);
        expect(given.startsWith("/") || given.includes("\0") || given.split("/").includes("..")).toBe(true);
        return;
      }
      expect(normalizePath(path)).toBe(path);
      expect(path).not.toMatch(/^\/|\0|(^|\/)\.{0,2}(\/|$)./);
      expect(join("/root", path).startsWith("/root")).toBe(true);
    }),
  );
});

test.each([
  ["/work/space/a/b", "a/b"],
  ["/work/space", ""],
  ["/work/space/", ""],
  ["a/b", "a/b"],
  ["/work/space/a/../b", "b"],
])("an agent's %j is the path %j of its workspace", (given, expected) => {
  expect(relativeToWorkspace("/work/space", given)).toBe(expected);
});

test.each(["/work", "/work/spaceship/a", "/work/space/../secret", "/etc/passwd", "../space/a", "a/../../b"])(
  "an agent's %j is outside its workspace",
  (given) => {
    expect(() => relativeToWorkspace("/work/space", given)).toThrow(OUTSIDE);
  },
);

test("links within the workspace are followed, and links out of it are rejected, anywhere in the path", async () => {
  const { workspace, secrets } = await workspaceWithSecret();
  await mkdir(join(workspace, "folder"));
  await writeFile(join(workspace, "folder", "file"), "inside");
  await symlink("folder", join(workspace, "to-folder"));
  await symlink("to-folder/file", join(workspace, "to-file"));
  await symlink(join(workspace, "folder", "file"), join(workspace, "absolute"));
  await symlink(secrets, join(workspace, "out"));
  await symlink("../workspace-secrets/secret", join(workspace, "folder", "secret"));
  await symlink("out/secret", join(workspace, "by-way-of-out"));
  await symlink("..", join(workspace, "up"));
  for (const path of ["to-folder/file", "to-file", "absolute"]) expect(await contentOf(workspace, path)).toBe("inside");
  for (const path of ["out", "out/secret", "out/nothing", "folder/secret", "by-way-of-out", "up", "up/workspace-secrets/secret"]) {
    await expect(openInside(workspace, path), path).rejects.toThrow(OUTSIDE);
    await expect(resolveInside(workspace, path), path).rejects.toThrow(OUTSIDE);
  }
});

test("a link that passes through another folder is rejected, so that it does not reveal whether that folder exists", async () => {
  const { workspace, secrets } = await workspaceWithSecret();
  await mkdir(join(workspace, "folder"));
  await writeFile(join(workspace, "folder", "file"), "inside");
  const detours = [`${secrets}/../workspace`, `${secrets}-missing/../workspace`, `/proc/self/root${workspace}`];
  for (const [index, detour] of detours.entries()) {
    await symlink(`${detour}/folder`, join(workspace, `link-${index}`));
    await expect(openInside(workspace, `link-${index}/file`), detour).rejects.toThrow(OUTSIDE);
  }
});

test("links may lead upwards, and may name the workspace by its real path or by the path that the operator has given", async () => {
  const { workspace, secrets } = await workspaceWithSecret();
  const given = join(secrets, "alias", "workspace");
  await symlink("..", join(secrets, "alias"));
  await mkdir(join(workspace, "a", "b"), { recursive: true });
  await writeFile(join(workspace, "file"), "inside");
  const targets = ["../..", "../b/../../", "../../../workspace", "./../../a/..", await realpath(workspace), given];
  for (const [index, target] of targets.entries()) {
    await symlink(target, join(workspace, "a", "b", `link-${index}`));
    expect(await contentOf(given, `a/b/link-${index}/file`), target).toBe("inside");
    expect(await resolveInside(given, `a/b/link-${index}`), target).toBe(await realpath(workspace));
  }
});

test("a file that grows after it was opened is read up to its earlier size", async () => {
  const { workspace } = await workspaceWithSecret();
  await writeFile(join(workspace, "file"), "small");
  const [whole, streamed] = [await openInside(workspace, "file"), await openInside(workspace, "file")];
  await truncate(join(workspace, "file"), 1024 ** 2);
  expect(String(await whole?.read(Number.POSITIVE_INFINITY))).toBe("small");
  expect(streamed && (await text(streamed.pieces()))).toBe("small");
  expect(await readInside(workspace, "file", 100)).toBeNull();
});

test("a folder whose name starts like that of the workspace is outside", async () => {
  const { workspace, secrets } = await workspaceWithSecret();
  expect(secrets.startsWith(workspace)).toBe(true);
  await symlink(join(secrets, "secret"), join(workspace, "secret"));
  await expect(openInside(workspace, "secret")).rejects.toThrow(OUTSIDE);
});

test.each([
  ["straight out", "../../not-there"],
  ["to an absolute place", "/not-there/at-all"],
])("a link to a missing target %s is rejected", async (_name, target) => {
  const { workspace } = await workspaceWithSecret();
  await symlink(target, join(workspace, "dangling"));
  await expect(openInside(workspace, "dangling")).rejects.toThrow(OUTSIDE);
  await expect(openInside(workspace, "dangling/below")).rejects.toThrow(OUTSIDE);
});

test("a circular link cannot be opened", async () => {
  const { workspace } = await workspaceWithSecret();
  await symlink("b", join(workspace, "a"));
  await symlink("a", join(workspace, "b"));
  const opened = openInside(workspace, "a").catch((error: unknown) => error);
  expect([null, "PATH_OUTSIDE_WORKSPACE"]).toContain(((await opened) as GatewayError | null)?.code ?? null);
});

test("a workspace that was replaced by a link is rejected", async () => {
  const { workspace, secrets } = await workspaceWithSecret();
  for (const target of [secrets, "/", "/not-there/at-all"]) {
    await rm(workspace, { recursive: true, force: true });
    await symlink(target, workspace);
    for (const path of ["", "secret", "etc/passwd"]) await expect(resolveInside(workspace, path), target).rejects.toThrow(OUTSIDE);
    await expect(openInside(workspace, "secret"), target).rejects.toThrow(OUTSIDE);
  }
});

test("a pipe, a socket, a device and a folder are not files, and opening them does not block", async () => {
  const { workspace } = await workspaceWithSecret();
  await mkdir(join(workspace, "folder"));
  execFileSync("mkfifo", [join(workspace, "pipe")]);
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(join(workspace, "socket"), resolve));
  onTestFinished(() => void server.close());
  for (const path of ["folder", "pipe", "socket", ""]) expect(await openInside(workspace, path), path).toBeNull();
});

test("a hard link is treated as a normal file", async () => {
  const { workspace, secrets } = await workspaceWithSecret();
  await link(join(secrets, "secret"), join(workspace, "hard"));
  expect(await contentOf(workspace, "hard")).toBe("secret");
});

test("a path with a name that is too long, or below a file, does not exist", async () => {
  const { workspace } = await workspaceWithSecret();
  await writeFile(join(workspace, "file"), "x");
  for (const path of ["a".repeat(300), `${"a/".repeat(2040)}a`, "file/below"]) {
    expect(await openInside(workspace, path), path.slice(0, 20)).toBeNull();
  }
});

test.each([
  [
    "the file itself",
    "file",
    async (workspace: string, secrets: string) => {
      await symlink(join(secrets, "secret"), join(workspace, "swap.link"));
      return [join(workspace, "file"), join(workspace, "swap.link")] as const;
    },
  ],
  [
    "a folder on the way",
    "folder/secret",
    async (workspace: string, secrets: string) => {
      await symlink(secrets, join(workspace, "swap.link"));
      return [join(workspace, "folder"), join(workspace, "swap.link")] as const;
    },
  ],
])("no outside file is read while %s is repeatedly replaced by a link", async (_name, path, prepare) => {
  const { workspace, secrets } = await workspaceWithSecret();
  await writeFile(join(workspace, "file"), "inside");
  await mkdir(join(workspace, "folder"));
  await writeFile(join(workspace, "folder", "secret"), "inside");
  const [real, swap] = await prepare(workspace, secrets);
  const aside = `${real}.aside`;
  let swapping = true;
  const swaps = (async () => {
    while (swapping) {
      await rename(real, aside);
      await rename(swap, real);
      await setImmediate();
      await rename(real, swap);
      await rename(aside, real);
      await setImmediate();
    }
  })();
  const seen = new Set<string | null>();
  for (let count = 0; count < 2000; count++) {
    seen.add(await contentOf(workspace, path).catch((error: GatewayError) => error.code));
  }
  swapping = false;
  await swaps;
  expect(seen).not.toContain("secret");
  expect(seen).toContain("inside");
});
