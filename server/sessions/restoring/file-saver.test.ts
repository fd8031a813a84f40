import { chmod, readdir, readFile, stat, symlink } from "node:fs/promises";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { Work } from "../../files/workspace/testing/work.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";

async function begin() {
  const work = await Work.begin(useGateway);
  const url = (path: string) => `${work.gateway.url}/api/v1/sessions/${work.sessionId}/files/raw?${new URLSearchParams({ path })}`;
  const download = (path: string, init?: RequestInit) => fetch(url(path), init);
  const put = (path: string, content: BlobPart, headers: Record<string, string> = {}) =>
    fetch(url(path), { method: "PUT", headers, body: new Blob([content], { type: "application/octet-stream" }) });
  const etagOf = async (path: string) => (await download(path, { method: "HEAD" })).headers.get("etag") ?? "";
  const replace = async (path: string, content: BlobPart) => put(path, content, { "if-match": await etagOf(path) });
  const events = (type: string) => work.client.eventsOf(work.sessionId).filter((event) => event.type === type);
  const rewind = async (index: number) => {
    const { turnId } = events("turn_started")[index] as { turnId: string };
    await work.client.request({ type: "rewind_session", sessionId: work.sessionId, turnId }, "ack");
  };
  return { work, download, put, etagOf, replace, events, rewind, text: (path: string) => readFile(work.at(path), "utf8") };
}

const codeOf = async (response: Promise<Response>) => ((await (await response).json()) as { code?: string }).code;

test("files of any size and name are downloaded byte for byte, and the ETag of a save is that of the next download", async () => {
  const { download, put, replace } = await begin();
  const path = 'a b/-"ü"\n+&.html';
  for (const size of [0, LIMITS.fileBytes, LIMITS.fileBytes + 1]) {
    const content = Buffer.alloc(size, "\0\xff<", "latin1");
    const saved = await (size === 0 ? put : replace)(path, content);
    const response = await download(path);
    expect(content.equals(Buffer.from(await response.arrayBuffer()))).toBe(true);
    expect(Object.fromEntries(response.headers)).toMatchObject({
      etag: saved.headers.get("etag"),
      "content-type": "application/octet-stream",
      "content-disposition": expect.stringMatching(/^attachment; .*''-%22%C3%BC%22/),
      "x-content-type-options": "nosniff",
    });
  }
  expect((await replace(path, "small again")).status).toBe(200);
});

test("a save keeps the mode and what it replaces, writes through links, and is no change of the next turn", async () => {
  const { work, replace, events, rewind, text } = await begin();
  await work.turn(async () => {
    await work.write("run.sh", "agent");
    await chmod(work.at("run.sh"), 0o750);
    await symlink("run.sh", work.at("link"));
  });
  await work.write("run.sh", "by hand");
  expect(await (await replace("link", "saved")).json()).toMatchObject({ path: "run.sh", size: 5 });
  expect(await work.client.next("file_saved")).toMatchObject({ path: "run.sh", iteration: 3, mode: "executable", change: "modified" });
  expect((await stat(work.at("run.sh"))).mode & 0o777).toBe(0o750);
  expect(String(await work.version("run.sh", 2))).toBe("by hand");
  await replace("run.sh", "saved");
  expect(await work.turn(async () => undefined)).toEqual([]);
  expect(events("file_saved")).toHaveLength(1);
  await work.turn(() => work.write("run.sh", "agent again"));
  await rewind(2);
  expect(await text("run.sh")).toBe("saved");
});

test("a save during a turn conflicts with the agent's write, loses neither text, and is rewound with the turn", async () => {
  const { work, put, etagOf, replace, rewind, text } = await begin();
  await work.turn(() => work.write("a.txt", "before"));
  const etag = await etagOf("a.txt");
  await work.turn(async () => {
    await Promise.all([work.write("a.txt", "agent"), work.write("new.txt", "agent")]);
    expect(await codeOf(put("a.txt", "mine", { "if-match": etag }))).toBe("VERSION_CONFLICT");
    expect(await text("a.txt")).toBe("agent");
    await Promise.all([replace("a.txt", "mine"), replace("new.txt", "mine"), put("own/b.txt", "mine")]);
  });
  expect((await Promise.all([1, 2, 3].map((iteration) => work.version("a.txt", iteration)))).map(String)).toEqual([
    "before",
    "agent",
    "mine",
  ]);
  await rewind(1);
  expect(await readdir(work.at(""))).toEqual(["a.txt"]);
  expect(await text("a.txt")).toBe("before");
});

test("a rejected save changes nothing", async () => {
  const { work, put, events, text } = await begin();
  await work.turn(async () => {
    await Promise.all([work.write("folder/a.txt", "kept"), work.write(".git/config", "")]);
    await Promise.all([symlink("..", work.at("up")), symlink(".git", work.at("alias"))]);
  });
  const rejections = {
    "folder/a.txt": "PRECONDITION_FAILED",
    folder: "CONFLICT",
    "other/": "CONFLICT",
    "folder/a.txt/b": "CONFLICT",
    ["x".repeat(300)]: "CONFLICT",
    "../b": "PATH_OUTSIDE_WORKSPACE",
    "up/b": "PATH_OUTSIDE_WORKSPACE",
    ".git/hooks/pre-commit": "FORBIDDEN",
    "alias/b": "FORBIDDEN",
    "alias/hooks/pre-commit": "CONFLICT",
  };
  for (const [path, code] of Object.entries(rejections)) expect(await codeOf(put(path, "mine")), path).toBe(code);
  expect(await codeOf(put("b", "mine", { "content-type": "multipart/form-data" }))).toBe("UNSUPPORTED_MEDIA_TYPE");
  await work.gateway.request("POST", `/api/v1/sessions/${work.sessionId}/archive`);
  expect(await codeOf(put("b", "mine"))).toBe("SESSION_ARCHIVED");
  expect([await readdir(work.at("")), await readdir(work.at(".git"))]).toEqual([[".git", "alias", "folder", "up"], ["config"]]);
  expect([await text("folder/a.txt"), events("file_saved")]).toEqual(["kept", []]);
});
