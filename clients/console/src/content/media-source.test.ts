import { expect, test } from "vitest";
import { mediaSource } from "./media-source.ts";

test.each([
  [{ data: "AA==", url: "https://a.example/dot.png" }, "gateway"],
  [{ url: "/api/v1/sessions/1/files/kept/ab" }, "gateway"],
  [{ path: "docs/plan.pdf" }, "workspace"],
  [{ path: "docs/plan.pdf", url: "file:///srv/docs/plan.pdf" }, "workspace"],
  [{ url: "https://a.example/plan.pdf" }, "web"],
  [{ url: "javascript:alert(1)" }, null],
  [{ url: "file:///etc/passwd" }, null],
  [{}, null],
])("the content of %j is at the %s", (media, source) => {
  expect(mediaSource({ mimeType: "application/pdf", ...media })).toBe(source);
});
