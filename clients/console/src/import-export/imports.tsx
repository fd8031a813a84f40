import { downloadZip } from "client-zip";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Import, ImportReport } from "#sdk";
import { isAgentLog } from "#sdk/view/agent-logs";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { DropArea } from "../ui/drop-area.tsx";
import { Failure } from "../ui/failure.tsx";
import { FileButton } from "../ui/file-buttons.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Link } from "../ui/link.tsx";
import { Row, Section } from "../ui/row.tsx";
import { TransferRow } from "./transfer-row.tsx";
import { SHOWN, useTransfers } from "./use-transfers.ts";

/** Takes a file, checks it by a dry run, and imports it when the person agrees. */
export function Imports(): JSX.Element {
  const list = useTransfers(() => rest.imports.list({ limit: SHOWN }));
  const { run, isBusy, problem } = useAction();
  const [upload, setUpload] = useState<{ name: string; fraction: number; stop: AbortController } | null>(null);
  const stop = upload?.stop;
  useEffect(() => () => stop?.abort(), [stop]);
  const start = async (fileId: string, dryRun: boolean) => {
    await rest.imports.create({ body: { fileId, dryRun } });
    list.reload();
  };
  const check = async (file: File) => {
    const controller = new AbortController();
    const onProgress = (sent: number) => setUpload({ name: file.name, fraction: sent / (file.size || 1), stop: controller });
    onProgress(0);
    try {
      await start((await rest.uploadFile(file, { purpose: "import", onProgress, signal: controller.signal })).id, true);
    } catch (error) {
      if (!controller.signal.aborted) throw error;
    } finally {
      setUpload(null);
    }
  };
  const take = (file: File | undefined) => file !== undefined && run(() => check(file));
  // An import takes the place of its check.
  const shown = list.value?.filter(
    ({ fileId, dryRun }, index, all) => !dryRun || all.findIndex((other) => other.fileId === fileId) === index,
  );
  return (
    <DropArea isEnabled={!isBusy} onDrop={({ files }) => take(files[0])}>
      <Section
        title="Import"
        description="An import adds what is missing here and replaces nothing. The file is checked first, and you see what would happen."
      >
        <Row
          name="An archive, or your conversations with ChatGPT or Claude"
          description="Drop the archive, conversations.json or a log here. Conversations and logs become private sessions."
        >
          <FileButton disabled={isBusy} input={{ accept: ".zip,.json,.jsonl,.zst,.gz,.tgz,.tar" }} onFiles={([file]) => take(file)}>
            Choose a file
          </FileButton>
        </Row>
        <LogFolderRow isBusy={isBusy} onPacked={take} />
        {upload !== null && (
          <div class="setting moved">
            <div>
              <bdi>Uploading {upload.name}</bdi>
              <progress max={1} value={upload.fraction} aria-label={`Uploading ${upload.name}`} />
            </div>
            <Button aria-label={`Cancel: ${upload.name}`} onClick={() => upload.stop.abort()}>
              Cancel
            </Button>
          </div>
        )}
        <Problem message={problem} class="padded" />
        <Failure message={list.problem} onRetry={list.reload} />
        {shown?.map((imported) => (
          <ImportRow key={imported.id} imported={imported} onImport={() => start(imported.fileId, false)} onChanged={list.reload} />
        ))}
      </Section>
    </DropArea>
  );
}

function ImportRow({ imported, onImport, onChanged }: { imported: Import; onImport: () => Promise<void>; onChanged: () => void }) {
  const { fileName, dryRun, report } = imported;
  const canImport = dryRun && report?.counts.some(({ done }) => done > 0);
  const action = canImport ? { text: "Import", label: `Import ${fileName}`, run: onImport } : undefined;
  return (
    <TransferRow transfer={imported} name={dryRun ? `Check of ${fileName}` : fileName} action={action} onChanged={onChanged}>
      {report !== undefined && !dryRun && <NextSteps {...report} />}
    </TransferRow>
  );
}

function NextSteps({ sessionIds, suggestedInvitations: people, missingCredentials: names }: ImportReport): JSX.Element {
  const [sessionId] = sessionIds;
  return (
    <>
      {sessionId !== undefined && sessionIds.length === 1 && (
        <p>
          <Link to={{ page: "conversation", sessionId }}>Open the session</Link>
        </p>
      )}
      {people.length > 0 && (
        <p>
          Not members here yet: <bdi>{people.map(({ userId, email = userId, role }) => `${email} (${role})`).join(", ")}</bdi>.{" "}
          <Link to={{ page: "members" }}>Invite them</Link>
        </p>
      )}
      {names.length > 0 && (
        <p>
          Credentials to enter again: {names.join(", ")}. <Link to={{ page: "credentials" }}>Enter them</Link>
        </p>
      )}
    </>
  );
}

/** Lets the person choose the folder of Claude Code or Codex, and packs its logs. */
function LogFolderRow({ isBusy, onPacked }: { isBusy: boolean; onPacked: (archive: File) => void }): JSX.Element {
  const { run, isBusy: isPacking, problem } = useAction();
  const choose = (files: File[]) => {
    run(async () => {
      const archive = await logArchive(files);
      if (archive === null) throw new Error("The folder has no logs of Claude Code or Codex.");
      onPacked(archive);
    });
  };
  return (
    <>
      <Row
        name="Your history of Claude Code or Codex"
        description="Choose .claude or .codex, hidden in your home folder. Only the logs are uploaded, and the sessions are private."
      >
        <FileButton disabled={isBusy || isPacking} input={{ webkitdirectory: true }} onFiles={choose}>
          Choose a folder
        </FileButton>
      </Row>
      <Problem message={problem} class="padded" />
    </>
  );
}

/** Packs the logs of Claude Code and Codex among the files of a folder, and nothing else. Returns null if there are none. */
async function logArchive(files: readonly File[]): Promise<File | null> {
  const logs = files.filter(({ name }) => isAgentLog(name));
  const folder = logs[0]?.webkitRelativePath.split("/", 1)[0];
  if (folder === undefined) return null;
  return new File([await downloadZip(compressed(logs)).blob()], `${folder.replace(/^\./, "")}.zip`);
}

function* compressed(logs: readonly File[]): Generator<{ name: string; input: ReadableStream<Uint8Array> }> {
  for (const log of logs) {
    const [name, input] = [log.webkitRelativePath, log.stream()];
    yield name.endsWith(".jsonl") ? { name: `${name}.gz`, input: input.pipeThrough(new CompressionStream("gzip")) } : { name, input };
  }
}
