import { expect } from "vitest";

/** Creates a resource, and asserts that this succeeds. */
export async function post(url: string, body: FormData | object): Promise<{ id: string; key: string }> {
  const content = body instanceof FormData ? { body } : { body: JSON.stringify(body), headers: { "content-type": "application/json" } };
  const response = await fetch(url, { method: "POST", ...content });
  expect(response.ok, await response.clone().text()).toBe(true);
  return (await response.json()) as { id: string; key: string };
}
