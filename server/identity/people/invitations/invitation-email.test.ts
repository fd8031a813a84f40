import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import type { InvitationWithToken } from "../../../../generated/gateway/types.ts";
import { startMailServer } from "../../../test/fixtures/mail-server.ts";
import { startTestGateway, type TestGateway } from "../../../test/fixtures/test-gateway.ts";
import { invitationEmail } from "./invitation-email.ts";

const INVITATION = {
  email: "bob@example.com",
  inviter: "ada@example.com",
  tenantId: "acme",
  role: "member",
  expiresAt: Date.UTC(2030, 0, 2, 3, 4),
  link: "https://gateway.example/join?invitation=1#acme.x",
};

async function invite(gateway: TestGateway, email: string): Promise<[status: number, InvitationWithToken]> {
  const response = await gateway.request("POST", "/api/v1/invitations", { token: "acme~ada", body: { role: "member", email } });
  return [response.status, (await response.json()) as InvitationWithToken];
}

test("the invited person gets the link by email, and nobody else does", async () => {
  const server = await startMailServer();
  server.accept();
  const email = { smtpUrl: server.url, from: "gateway@example.com" };
  const gateway = await startTestGateway({ withTokens: true, config: { email, publicUrl: "https://gateway.example" } });
  const [status, { link, mailed }] = await invite(gateway, "bob@example.com");
  expect([status, mailed]).toEqual([201, true]);
  // As quoted-printable text.
  const message = server.messages[0]?.replace(/=\r?\n/g, "").replaceAll("=3D", "=");
  expect(link).toMatch(/^https:\/\/gateway\.example\/join\?/);
  expect(message).toContain(link);
  expect(message).toContain("Subject: ada@example.com invites you to Diminuendo");
  // Pieces of it would be addresses, too.
  expect(await invite(gateway, "eve,bob@example.com")).toMatchObject([201, { mailed: false }]);
  expect(server.recipients).toEqual([["bob@example.com"]]);
});

test.each([
  ["https://gateway.example", "ECONNECTION"],
  [null, "Set PUBLIC_URL"],
])("if it cannot be emailed, the invitation is made, and its maker learns that no email was sent (%s)", async (publicUrl, reason) => {
  const broken = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  onTestFinished(() => void broken.close());
  await once(broken, "listening");
  const lines: string[] = [];
  const config = {
    publicUrl,
    email: { smtpUrl: `smtp://127.0.0.1:${(broken.address() as AddressInfo).port}`, from: "gateway@example.com" },
  };
  const gateway = await startTestGateway({ withTokens: true, config, logLevel: "warn", logTo: (line) => lines.push(line) });
  expect(await invite(gateway, "bob@example.com")).toMatchObject([201, { email: "bob@example.com", mailed: false }]);
  expect(lines.join("")).toContain(reason);
});

test("the email says who invites, to what and until when, in plain words", () => {
  const { subject, text } = invitationEmail(INVITATION);
  expect(subject).toBe("ada@example.com invites you to Diminuendo");
  for (const part of ['"acme"', '"member"', "2 January 2030 at 03:04 UTC", `\n${INVITATION.link}\n`, "ignore this message"]) {
    expect(text).toContain(part);
  }
});

test("the name of the member who invites adds neither lines nor headers", () => {
  const { subject, text } = invitationEmail({ ...INVITATION, inviter: "ada\r\nBcc: eve@example.com\u2028\u202e" });
  expect(subject).toBe("ada Bcc: eve@example.com invites you to Diminuendo");
  expect(text.split("\n")).toHaveLength(invitationEmail(INVITATION).text.split("\n").length);
});
