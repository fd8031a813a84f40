import type { JSX } from "preact";
import type { Export, ExportExtent } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { bytes, clockTime, dateOf } from "../page/format.ts";
import { Row, Section } from "../settings/row.tsx";
import { importExportText as text } from "../texts/import-export.ts";
import { Failure } from "../ui/failure.tsx";
import { useAction } from "../ui/form.tsx";
import { download } from "../uploads/download.ts";
import { TransferRow } from "./transfer-row.tsx";
import { SHOWN, useTransfers } from "./use-transfers.ts";

/** Buttons that start exports, and the person's archives. */
export function Exports(): JSX.Element {
  const list = useTransfers(() => rest.exports.list({ limit: SHOWN }));
  const { run, isBusy, problem } = useAction();
  const start = async (what: ExportExtent) => {
    await rest.exports.create({ body: { what } });
    list.reload();
  };
  const offered = may("member:read") && may("credential:read") ? (["tenant", "sessions"] as const) : (["sessions"] as const);
  return (
    <Section title={text.export} description={text.exportWhy}>
      {offered.map((what) => (
        <Row key={what} name={text.extents[what]} description={text[`${what}Why`]}>
          <button
            type="button"
            class="button"
            aria-label={text.exportOf(text.extents[what])}
            disabled={isBusy}
            onClick={() => run(() => start(what))}
          >
            {text.export}
          </button>
        </Row>
      ))}
      {problem !== null && (
        <p class="bad padded" role="alert">
          {problem}
        </p>
      )}
      {list.problem !== null && <Failure message={list.problem.message} onRetry={list.reload} />}
      {list.value?.map((exported) => (
        <ExportRow key={exported.id} exported={exported} onChanged={list.reload} />
      ))}
    </Section>
  );
}

function ExportRow({ exported, onChanged }: { exported: Export; onChanged: () => void }): JSX.Element {
  const { what, file, expiresAt = "", createdAt } = exported;
  const name = text.archiveOf[what];
  if (file === undefined) return <TransferRow transfer={exported} name={name} onChanged={onChanged} />;
  const isExpired = Date.parse(expiresAt) <= Date.now();
  const action = { text: text.download, label: text.downloadOf(name, clockTime(Date.parse(createdAt))), run: () => download(file) };
  const facts = [bytes(file.size), isExpired ? text.expired : text.availableUntil(dateOf(expiresAt))];
  return <TransferRow transfer={exported} name={name} facts={facts} action={isExpired ? undefined : action} onChanged={onChanged} />;
}
