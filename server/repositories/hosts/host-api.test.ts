import { expect, test, vi } from "vitest";
import { GitServer } from "../../test/fixtures/git-repository.ts";
import { HostApi } from "./host-api.ts";

const OPTIONS = { service: "Host", authorization: "Bearer first", networks: ["127.0.0.1"] };

test("concurrent requests share one renewal, and a second rejection has the host's reason and link without the token", async () => {
  const server = await GitServer.start();
  let valid = "Bearer second";
  server.intercept = ({ headers: { authorization } }, response) => {
    const reason = { error_description: `${authorization?.slice(7)} has expired. See https://git.example/groups/acme/-/saml/sso` };
    return Boolean(response.writeHead(authorization === valid ? 200 : 401).end(JSON.stringify(reason)));
  };
  const renew = vi
    .fn<() => Promise<string | null>>()
    .mockResolvedValueOnce(valid)
    .mockResolvedValueOnce("Bearer third")
    .mockResolvedValue(null);
  const api = new HostApi({ ...OPTIONS, renew });
  await Promise.all([api.change("POST", server.url, {}), api.log(server.url)]);
  expect(renew).toHaveBeenCalledTimes(1);
  valid = "";
  for (const calls of [2, 3]) {
    await expect(api.change("POST", server.url)).rejects.toThrow("[redacted] has expired. See https://git.example/groups/acme/-/saml/sso");
    expect(renew).toHaveBeenCalledTimes(calls);
  }
});

test.each([200, 303, 304, 307])("a page with the status %i does not count as an accepted change", async (status) => {
  const [server, other] = [await GitServer.start(), await GitServer.start()];
  server.intercept = (_request, response) =>
    Boolean(response.writeHead(status, { "content-type": "text/html", location: other.url }).end("Sign in"));
  await expect(new HostApi(OPTIONS).change("PUT", server.url, {})).rejects.toMatchObject({ code: "INTEGRATION_UNAVAILABLE" });
  expect(other.arrived).toEqual([]);
});

test("a change may take longer than a read, whose timeout is not reported as an unreachable server", async () => {
  const server = await GitServer.start();
  server.intercept = (_request, response) => Boolean(response.end("{}"));
  // The server takes a minute.
  vi.spyOn(AbortSignal, "timeout").mockImplementation((ms) =>
    ms < 60_000 ? AbortSignal.abort(new DOMException("", "TimeoutError")) : new AbortController().signal,
  );
  await expect(new HostApi(OPTIONS).change("GET", server.url)).rejects.toThrow("Host has not responded in time.");
  await expect(new HostApi(OPTIONS).change("POST", server.url, {})).resolves.toBeUndefined();
});
