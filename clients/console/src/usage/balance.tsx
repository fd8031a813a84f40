import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { CreditBalance } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { usageText as text } from "../texts/usage.ts";
import { Dialog } from "../ui/dialog.tsx";
import { Field, Form } from "../ui/form.tsx";

/** The credits of the tenant, with the way to grant more for those who may. */
export function Balance({ balance, onGranted }: { balance: CreditBalance; onGranted: () => void }): JSX.Element {
  const [isGranting, setGranting] = useState(false);
  const grant = async ({ amount = "", note = "" }: Readonly<Record<string, string>>) => {
    await rest.billing.grant({ body: { amount: amount.trim(), note } });
    setGranting(false);
    onGranted();
  };
  return (
    <section class="card setting usage-balance">
      <div>
        {balance.charged ? (
          <>
            <h2>{text.available}</h2>
            <strong class={balance.available.startsWith("-") ? "bad" : undefined}>{balance.available}</strong>
            {balance.reserved !== "0" && <p class="soft">{text.reserved(balance.reserved)}</p>}
          </>
        ) : (
          <p class="soft">{text.notCharged}</p>
        )}
      </div>
      {balance.mayGrant && (
        <button type="button" class="button" onClick={() => setGranting(true)}>
          {text.grant}
        </button>
      )}
      {isGranting && (
        <Dialog title={text.grant} onClose={() => setGranting(false)} isForm>
          <Form action={text.grant} onSubmit={grant}>
            <Field label={text.amount} hint={text.amountHint} name="amount" inputMode="decimal" autoComplete="off" />
            <Field label={`${text.note} (${text.optional})`} name="note" required={false} maxLength={500} autoComplete="off" />
          </Form>
        </Dialog>
      )}
    </section>
  );
}
