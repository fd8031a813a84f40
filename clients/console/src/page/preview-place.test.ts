import { expect, test } from "vitest";
import { placeOfInput, placeOfQuery, placeOfUrl, previewQuery } from "./preview-place.ts";

test("only HTTP on a port of the loopback is a place", () => {
  expect(placeOfUrl("http://0.0.0.0:3000//cart?a=1#b")).toEqual({ port: 3000, page: "/cart?a=1#b" });
  for (const other of ["http://localhost", "https://localhost:3000", "http://localhost.example.com:3000", "http://localhost:65536", "x"])
    expect(placeOfUrl(other), other).toBeNull();
});

test.each([
  ["", { port: 5173, page: "/" }],
  ["cart", { port: 5173, page: "/cart" }],
  ["/404", { port: 5173, page: "/404" }],
  ["/\\example.com/a b", { port: 5173, page: "/example.com/a%20b" }],
  ["3000", { port: 3000, page: "/" }],
  ["localhost:3000/cart", { port: 3000, page: "/cart" }],
  ["https://example.com", null],
  ["0", null],
])("the input %j on port 5173", (input, place) => {
  expect(placeOfInput(input, 5173)).toEqual(place);
});

test("a query keeps its place", () => {
  const place = { port: 3000, page: "/cart?a=1&port=2#b" };
  expect(placeOfQuery(previewQuery(place))).toEqual(place);
  for (const query of ["", "?port=x", "?port=1.5"]) expect(placeOfQuery(query)).toBeNull();
});
