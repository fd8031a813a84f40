import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { grantCredits } from "../../../billing/grant.ts";
import { BY_HOST } from "../../../core/platform/platform-entry.ts";
import { CommandFailure } from "./command-failure.ts";
import type { OperatorCommand } from "./operator-command.ts";

const CREDIT_AMOUNT = new RegExp(SCALARS.CreditAmount.pattern);

/** Grants credits to a tenant. */
export const grant: OperatorCommand = async (host, { argument: amount, tenantId: named }) => {
  const tenantId = host.tenant(named);
  if (!CREDIT_AMOUNT.test(amount)) {
    throw new CommandFailure(
      `${JSON.stringify(amount)} is not an amount of credits. An example is 250 or 0.5, with at most 6 decimal places.`,
    );
  }
  await host.changeRegistry(tenantId, grantCredits({ amount, note: "", userId: null }, BY_HOST, Date.now()));
  return { text: "", notice: `Granted ${amount} credits to the tenant ${tenantId}.`, json: { tenantId, amount } };
};
