import { createECDH, randomBytes } from "node:crypto";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { onTestFinished } from "vitest";
import type { PushMessage } from "../../../../generated/gateway/types.ts";
import { Changes } from "../../integrations/conversations/testing/changes.ts";
import { decryptPush } from "./decrypt-push.ts";

/** A message as a browser decrypts it. */
export interface ReceivedPush {
  readonly headers: IncomingHttpHeaders;
  readonly message: PushMessage;
}

/** A push service on this machine with one browser, which decrypts what it receives. */
export class TestPushService {
  readonly received: ReceivedPush[] = [];
  /** Status of the next responses. */
  status = 201;
  /** The `pushToken` of a device. */
  readonly token: string;
  readonly changes = new Changes();

  private constructor(url: string, publicKey: Buffer, secret: Buffer) {
    const keys = { p256dh: publicKey.toString("base64url"), auth: secret.toString("base64url") };
    this.token = JSON.stringify({ endpoint: `${url}/push/1`, expirationTime: null, keys });
  }

  static async start(): Promise<TestPushService> {
    const browser = createECDH("prime256v1");
    const publicKey = browser.generateKeys();
    const secret = randomBytes(16);
    const server = createServer(async (request, response) => {
      const body = await buffer(request);
      if (service.status < 300) {
        const message = JSON.parse(decryptPush(body, browser, secret).toString("utf8")) as PushMessage;
        service.received.push({ headers: request.headers, message });
      }
      response.writeHead(service.status).end();
      service.changes.happened();
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => void server.close());
    const service = new TestPushService(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, publicKey, secret);
    return service;
  }
}
