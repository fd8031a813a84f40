import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { CreditBalance } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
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
            <h2>Available credits</h2>
            <strong class={balance.available.startsWith("-") ? "bad" : undefined}>{balance.available}</strong>
            {balance.reserved !== "0" && <p class="soft">{balance.reserved} reserved for turns that run or wait</p>}
          </>
        ) : (
          <p class="soft">Turns are not charged, because no credits were granted yet.</p>
        )}
      </div>
      {balance.mayGrant && <Button onClick={() => setGranting(true)}>Grant credits</Button>}
      {isGranting && (
        <Dialog title="Grant credits" onClose={() => setGranting(false)} isForm>
          <Form action="Grant credits" onSubmit={grant}>
            <Field label="Credits" hint="For example 250 or 0.5" name="amount" inputMode="decimal" autoComplete="off" />
            <Field label="Note (optional)" name="note" required={false} maxLength={500} autoComplete="off" />
          </Form>
        </Dialog>
      )}
    </section>
  );
}
