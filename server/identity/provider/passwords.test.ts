import { expect, test } from "vitest";
import { weaknessOf } from "./passwords.ts";

test.each([
  ["passwordstandard", "is on a list of breached ones"],
  ["Superman 1234567", "consists of two that are on a list"],
  ["monkey-dragon-monkey-dragon", "repeats them"],
  ["1qaz2wsx3edc4rfv!", "has a character more"],
  ["aaaaaaaaaaaaaaaa", "repeats a character"],
  ["ada.lovelace 8823 xkq", "begins with the email address"],
])("%s is rejected: it %s", async (password) => {
  expect(await weaknessOf(password, "ada.lovelace@example.com")).toMatch(/Use several/);
});

test.each([
  "correct horse battery staple",
  "correcthorsebatterystaple",
  "another good password",
  "tJ4#kq9!vLz2mWx",
  "🦊 eats 🍇 under the bridge",
  "Rindfleischetikettierung",
  "x".repeat(60) + "abcdefgh".repeat(8),
])("%s is accepted", async (password) => {
  expect(await weaknessOf(password, "ada@example.com")).toBeNull();
});
