import { readFileSync } from "node:fs";
import { Ajv } from "ajv";
import { expect } from "vitest";

const { components } = JSON.parse(readFileSync(new URL("../../../../generated/asyncapi/gateway-socket-io.json", import.meta.url), "utf8"));
const ajv = new Ajv({ strict: false }).addSchema({ $id: "spec", components });
const messages = Object.values<{ name: string; payload: { $ref: string } }>(components.messages);

/** Checks what a server has sent against the AsyncAPI document. @param name of the message there */
export function expectAsSpecified(name: string, payload: unknown): void {
  const message = messages.find((candidate) => candidate.name === name);
  if (message === undefined) expect.fail(`The spec lacks ${name}.`);
  if (!ajv.validate(`spec${message.payload.$ref}`, payload)) expect.fail(`${name}: ${ajv.errorsText()}`);
}
