import { expect, test } from "vitest";
import { ClosedError, ConnectionLostError, GatewayError } from "#sdk";
import { EXIT } from "./exit-codes.ts";
import { failureOf } from "./failure.ts";

const GATEWAY = { url: "http://127.0.0.1:8080", token: null };
const unauthenticated = new GatewayError({ code: "UNAUTHENTICATED", message: "Authenticate first." });

test("who has no token is told how to get one, and who had one that it has expired", () => {
  expect(failureOf(unauthenticated, GATEWAY)).toEqual({
    message: "The gateway requires a token. Run: diminuendo login, or set DIMINUENDO_TOKEN.",
    exitCode: EXIT.unauthorized,
  });
  const closed = new ClosedError("The connection is closed.", { cause: unauthenticated });
  expect(failureOf(closed, { ...GATEWAY, token: "expired" }).message).toBe("The token has expired. Set DIMINUENDO_TOKEN to a new one.");
});

test("a login that the gateway has ended asks for a new login, and a rejected token for another token", () => {
  const ended = new GatewayError({ code: "AUTH_FAILED", message: "The session was ended." });
  expect(failureOf(ended, GATEWAY).message).toContain("Run: diminuendo login");
  expect(failureOf(ended, { ...GATEWAY, token: "old" }).message).toContain("Set DIMINUENDO_TOKEN");
});

test("a gateway that does not answer is named without its password, unless the request may have had an effect", () => {
  const gateway = { url: "https://ada:secret@gateway.example/below/?x=1", token: null };
  const lost = (code: string) =>
    failureOf(
      new ConnectionLostError("Lost.", { cause: new TypeError("failed", { cause: Object.assign(new Error(), { code }) }) }),
      gateway,
    );
  expect(lost("ECONNREFUSED")).toEqual({
    message: "The gateway at https://gateway.example/below cannot be reached. Start a gateway with: diminuendo start",
    exitCode: EXIT.unreachable,
  });
  expect(lost("ENOTFOUND").message).toContain("cannot be reached. The host was not found (ENOTFOUND). Check the URL");
  expect(lost("CERT_HAS_EXPIRED").message).toContain("cannot be reached. Its certificate is invalid (CERT_HAS_EXPIRED).");
  expect(lost("ECONNRESET")).toEqual({ message: "Lost.", exitCode: EXIT.unreachable });
});

test("the output of a hook is printed as it is", () => {
  const error = new GatewayError({ code: "INVALID_STATE", message: "Rejected.", details: [{ path: "/body", message: "Lint failed" }] });
  expect(failureOf(error, GATEWAY).message).toBe("Rejected. (INVALID_STATE)\n  Lint failed");
});

test("a branch with other commits names the option that replaces it", () => {
  const details = [{ path: "/body/replaces", message: "must be abc to replace the branch" }];
  const error = new GatewayError({ code: "CONFLICT", message: "Diverged.", details });
  expect(failureOf(error, { url: "http://127.0.0.1", token: null }).message).toBe("Diverged. (CONFLICT)\nConfirm it with: --replaces abc");
});
