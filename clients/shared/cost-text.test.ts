import { expect, test } from "vitest";
import { creditText, moneyText, roundedBalance } from "./cost-text.ts";

test.each([
  ["0.06768", "0.07 USD", "0.07 credits"],
  ["0.00564", "0.0056 USD", "0.0056 credits"],
  ["0.000001", "0.000001 USD", "0.000001 credits"],
  ["0.999", "1.00 USD", "1 credit"],
  ["-1234.5", "-1234.50 USD", "-1234.5 credits"],
  ["0", "0 USD", "0 credits"],
])("%s reads %s or %s", (amount, money, credits) => {
  expect([moneyText({ amount, currency: "USD" }), creditText(amount)]).toEqual([money, credits]);
});

test("a balance is not rounded up", () => {
  expect(["0.999", "1.15"].map(roundedBalance)).toEqual(["0.99", "1.15"]);
});
