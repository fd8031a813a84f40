import { afterEach, expect, test, vi } from "vitest";
import { ScriptedHttpGateway } from "../../testing/scripted-http-gateway.ts";

afterEach(() => void vi.unstubAllGlobals());

test.each([
  [200, 0],
  [404, 1],
  [302, 1],
])("after the status %i, the button of a notification opens %i pages", async (status, pages) => {
  const gateway = await ScriptedHttpGateway.start();
  const listeners = new Map<string, (event: object) => void>();
  const openWindow = vi.fn();
  vi.stubGlobal("addEventListener", listeners.set.bind(listeners));
  vi.stubGlobal("registration", { scope: `${gateway.url}/` });
  vi.stubGlobal("clients", { matchAll: async () => [], openWindow });
  vi.resetModules();
  await import("./service-worker.ts");
  const notification = { close: () => undefined, data: { path: "inbox", answerPath: "answer" } };
  const handled = new Promise((waitUntil) => listeners.get("notificationclick")?.({ action: "allow", notification, waitUntil }));
  (await gateway.next()).answer(status, undefined, { location: "/login" });
  void gateway.next().then((login) => login.answer(200, undefined));
  await handled;
  expect(openWindow).toHaveBeenCalledTimes(pages);
});
