import { expect, test } from "vitest";
import { keyIdOf, newKeyId, newKeyText } from "./key-text.ts";

test("a key has its ID, 32 random bytes in base 62, and a checksum", () => {
  const ids = Array.from({ length: 100 }, newKeyId);
  const keys = ids.map(newKeyText);
  for (const key of keys) expect(key).toMatch(/^dim_[a-z0-9]{8}_[0-9A-Za-z]{49}$/);
  expect(keys.map(keyIdOf)).toEqual(ids);
  expect(new Set(keys).size).toBe(100);
});

test("a key with a typing error is none, nor is any other token", () => {
  const key = newKeyText("k3v9x2pa");
  for (const index of [4, 13, 40, key.length - 1]) {
    const other = key[index] === "a" ? "b" : "a";
    expect(keyIdOf(key.slice(0, index) + other + key.slice(index + 1))).toBeNull();
  }
  for (const text of ["", "dim_", key.slice(1), ` ${key}`, `${key}\n`, key.toUpperCase(), "eyJhbGciOiJSUzI1NiJ9.e30.c2ln"]) {
    expect(keyIdOf(text)).toBeNull();
  }
});
