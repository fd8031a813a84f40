import { beforeEach, expect, test, vi } from "vitest";

const storage = new Map<string, string>();

/** Loads the module as a reload of the page does. */
async function reload(): Promise<typeof import("./drafts.ts")> {
  vi.resetModules();
  return import("./drafts.ts");
}

beforeEach(() => {
  storage.clear();
  vi.stubGlobal("sessionStorage", {
    getItem: (key: string) => storage.get(key) ?? null,
    setItem: (key: string, value: string) => storage.set(key, value),
    removeItem: (key: string) => storage.delete(key),
  });
  return () => vi.unstubAllGlobals();
});

test("a draft survives a reload, and sessions do not share it", async () => {
  (await reload()).draftOf("one").value = "Hello";
  const { draftOf } = await reload();
  expect([draftOf("one").value, draftOf("two").value]).toEqual(["Hello", ""]);
});

test("a message that was on its way is a draft after a reload, before what was written since", async () => {
  const { sending, draft } = (await reload()).messageOf("one");
  sending.value = "First";
  draft.value = "Second";
  const after = (await reload()).messageOf("one");
  expect([after.draft.value, after.sending.value]).toEqual(["First\n\nSecond", null]);
});

test("while a draft does not fit into the storage, the browser asks before the page is left", async () => {
  const page = new EventTarget();
  vi.stubGlobal("addEventListener", page.addEventListener.bind(page));
  vi.stubGlobal("removeEventListener", page.removeEventListener.bind(page));
  const isLeftSilently = () => page.dispatchEvent(new Event("beforeunload", { cancelable: true }));
  vi.spyOn(sessionStorage, "setItem").mockImplementationOnce(() => {
    throw new DOMException("Full", "QuotaExceededError");
  });
  const draft = (await reload()).draftOf("one");
  draft.value = "Long";
  expect([draft.value, isLeftSilently()]).toEqual(["Long", false]);
  draft.value = "Short";
  expect(isLeftSilently()).toBe(true);
});

test("a message that was sent leaves nothing in the storage", async () => {
  const { sending, draft } = (await reload()).messageOf("one");
  draft.value = "First";
  sending.value = "First";
  draft.value = "";
  expect(storage.size).toBe(1);
  sending.value = null;
  expect(storage.size).toBe(0);
});
