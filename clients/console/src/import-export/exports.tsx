import type { JSX } from "preact";
import type { Export, ExportExtent } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { bytes, clockTime, formatDate } from "../page/format.ts";
import { Button } from "../ui/button.tsx";
import { Failure } from "../ui/failure.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Row, Section } from "../ui/row.tsx";
import { download } from "../uploads/download.ts";
import { TransferRow } from "./transfer-row.tsx";
import { SHOWN, useTransfers } from "./use-transfers.ts";

const EXTENT_NAMES = { tenant: "Everything", sessions: "All sessions" };

const CONTENTS = {
  tenant: "Sessions with their files, projects, uploads, skills, automations, settings, roles and rooms.",
  sessions: "Conversations with their workspaces and the versions of their files.",
};

const ARCHIVE_NAMES = { tenant: "Archive of everything", sessions: "Archive of all sessions", session: "Archive of one session" };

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
    <Section
      title="Export"
      description="An archive takes your work to another gateway, or keeps it elsewhere. The values of credentials are not in it."
    >
      {offered.map((what) => (
        <Row key={what} name={EXTENT_NAMES[what]} description={CONTENTS[what]}>
          <Button aria-label={`Export: ${EXTENT_NAMES[what]}`} disabled={isBusy} onClick={() => run(() => start(what))}>
            Export
          </Button>
        </Row>
      ))}
      <Problem message={problem} class="padded" />
      <Failure message={list.problem} onRetry={list.reload} />
      {list.value?.map((exported) => (
        <ExportRow key={exported.id} exported={exported} onChanged={list.reload} />
      ))}
    </Section>
  );
}

function ExportRow({ exported, onChanged }: { exported: Export; onChanged: () => void }): JSX.Element {
  const { what, file, expiresAt = "", createdAt } = exported;
  const name = ARCHIVE_NAMES[what];
  if (file === undefined) return <TransferRow transfer={exported} name={name} onChanged={onChanged} />;
  const isExpired = Date.parse(expiresAt) <= Date.now();
  const action = { text: "Download", label: `Download: ${name}, ${clockTime(Date.parse(createdAt))}`, run: () => download(file) };
  const facts = [bytes(file.size), isExpired ? "expired" : `available until ${formatDate(expiresAt)}`];
  return <TransferRow transfer={exported} name={name} facts={facts} action={isExpired ? undefined : action} onChanged={onChanged} />;
}
