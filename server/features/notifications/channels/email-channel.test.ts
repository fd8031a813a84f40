import type { AddressInfo } from "node:net";
import { SMTPServer, type SMTPServerOptions } from "smtp-server";
import { expect, onTestFinished, test, vi } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { EmailChannel } from "./email-channel.ts";

const ENTRY = { itemId: "item", kind: "test", title: "Title", text: "Text", subject: "members/ada", createdAt: "" };

test.each<[string, SMTPServerOptions]>([
  ["Unknown recipient", { onRcptTo: (_address, _session, done) => done(new Error("Unknown recipient")) }],
  ["Disk full", { onData: (stream, _session, done) => void stream.on("end", () => done(new Error("Disk full"))).resume() }],
])("an email is not sent if the server responds with: %s", async (reason, handlers) => {
  const server = new SMTPServer({ disabledCommands: ["AUTH", "STARTTLS"], ...handlers });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => new Promise<void>((resolve) => server.close(resolve)));
  const smtpUrl = `smtp://127.0.0.1:${(server.server.address() as AddressInfo).port}`;
  const warn = vi.fn();
  const channel = new EmailChannel({
    config: stub({ email: { smtpUrl, from: "gateway@example.com" }, publicUrl: "https://gateway.example" }),
    members: stub({}),
    logger: stub({ warn }),
  });
  vi.spyOn(channel, "addressOf").mockResolvedValue("ada@example.com");
  const sending = channel.send({ tenantId: "acme", userId: "ada" }, { entry: stub(ENTRY), key: "key", answer: null });
  await expect(sending).rejects.toMatchObject({ code: "INTEGRATION_UNAVAILABLE" });
  expect(warn.mock.lastCall?.[0].error.message).toContain(reason);
});
