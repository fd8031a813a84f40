import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import Provider from "oidc-provider";
import { onTestFinished } from "vitest";
import type { Answer, Person } from "./identity-gateway.ts";

/** An employee, as the provider knows them. */
export interface Employee {
  readonly sub: string;
  readonly email: string;
  readonly name: string;
  /** True by default. Undefined omits the claim. */
  readonly email_verified?: unknown;
}

/** Client that the gateway is at every provider. */
export const CLIENT = { clientId: "diminuendo", clientSecret: "a secret: 100% +1" };
const SCOPE = "openid email profile";

/** An OpenID Connect provider on a loopback port. It signs everybody in as `employee`, and ends with the test. */
export class CompanyProvider {
  readonly issuer: string;
  employee: Employee;

  private constructor(issuer: string, employee: Employee) {
    this.issuer = issuer;
    this.employee = employee;
  }

  /** @param redirectUrl redirect URL of the client, or several */
  static async start(redirectUrl: string | readonly string[], employee: Employee): Promise<CompanyProvider> {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => {
      server.closeAllConnections();
      server.close();
    });
    const company = new CompanyProvider(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, employee);
    company.#serve(server, [redirectUrl].flat());
    return company;
  }

  /** Signs a person in, as their browser would. Returns the gateway's answer to the redirect back. */
  async signIn(person: Person, choice: object): Promise<Answer> {
    const { status, body } = await person.auth("sign-in/sso", { callbackURL: "/", errorCallbackURL: "/sign-in", ...choice });
    if (status !== 200) throw new Error(`The gateway does not offer the provider: ${status} ${JSON.stringify(body)}`);
    return person.auth(await this.visit(body.url));
  }

  /** Opens the provider's page, and follows its redirects. Returns the path below `/auth/` to which it sends the browser back. */
  async visit(url: string): Promise<string> {
    const cookies = new Map<string, string>();
    let next = new URL(url);
    while (next.origin === this.issuer) {
      const headers = { cookie: [...cookies].map((pair) => pair.join("=")).join("; ") };
      const response = await fetch(next, { redirect: "manual", headers });
      for (const cookie of response.headers.getSetCookie()) {
        const [, name = "", value = ""] = /^([^=]+)=([^;]*)/.exec(cookie) ?? [];
        cookies.set(name, value);
      }
      const location = response.headers.get("location");
      if (location === null) throw new Error(`The provider answers ${response.status}: ${await response.text()}`);
      next = new URL(location, next);
    }
    return `${next.pathname}${next.search}`.replace(/^.*?\/auth\//, "");
  }

  #serve(server: Server, redirectUrls: string[]): void {
    const provider = new Provider(this.issuer, {
      clients: [{ client_id: CLIENT.clientId, client_secret: CLIENT.clientSecret, redirect_uris: redirectUrls }],
      claims: { openid: ["sub"], email: ["email", "email_verified"], profile: ["name"] },
      features: { devInteractions: { enabled: false } },
      interactions: { url: (_context, { uid }) => `/interaction/${uid}` },
      findAccount: (_context, accountId) => ({ accountId, claims: () => ({ email_verified: true, ...this.employee }) }),
      loadExistingGrant: async ({ oidc }) => {
        const grant = new provider.Grant({ clientId: CLIENT.clientId, accountId: String(oidc.session?.accountId) });
        grant.addOIDCScope(SCOPE);
        await grant.save();
        return grant;
      },
    });
    const answer = provider.callback();
    server.on("request", (request, response) => {
      if (!request.url?.startsWith("/interaction/")) void answer(request, response);
      else void provider.interactionFinished(request, response, { login: { accountId: this.employee.sub } });
    });
  }
}
