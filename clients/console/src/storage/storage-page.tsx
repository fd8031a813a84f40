import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { SessionSize, StorageToFree } from "#sdk";
import { sizeText } from "#sdk/view/size-text";
import { diskText, freedLines, kindRows, WORKSPACE_STATES } from "../../../shared/storage-text.ts";
import { may } from "../gateway/client.ts";
import { displayName } from "../gateway/names.ts";
import { rest } from "../gateway/rest.ts";
import { useIsOperator } from "../gateway/use-may-see.ts";
import { now } from "../page/clock.ts";
import { ago } from "../page/format.ts";
import { usePolling } from "../page/reloading.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Link } from "../ui/link.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { Row, Section } from "../ui/row.tsx";
import { type Reloadable, useLoaded } from "../ui/use-loaded.ts";

const POLL_MS = 2000;
const MEASURING = "Still measuring…";

/** The disk space of the tenant or of the person's sessions, and for operators of all tenants. */
export function StoragePage(): JSX.Element {
  const isOperator = useIsOperator();
  const usage = useMeasured(() => rest.storage.read());
  const { run, isBusy, problem } = useAction();
  const [report, setReport] = useState<readonly string[]>([]);
  const free = (body: StorageToFree) =>
    run(async () => {
      setReport([]);
      setReport(freedLines((await rest.storage.free({ body }).finally(usage.reload)).body));
    });
  const status = useRef<HTMLDivElement>(null);
  useEffect(() => void status.current?.scrollIntoView({ block: "nearest" }), [isBusy]);
  const { value } = usage;
  return (
    <SettingsFrame>
      {value !== null && (
        <Section title={value.scope === "own" ? "Your sessions" : "This tenant"}>
          {kindRows(value.bytes).map(([name, size]) => (
            <Row key={name} name={name}>
              <span>{size}</span>
            </Row>
          ))}
          <Row name="Total" {...(value.measuring && { description: MEASURING })}>
            <strong>{sizeText(value.totalBytes)}</strong>
          </Row>
        </Section>
      )}
      {(isBusy || problem !== null || report.length > 0) && (
        <div class="card padded" role="status" ref={status}>
          {(isBusy ? ["Freeing…"] : report).map((line) => (
            <p key={line}>{line}</p>
          ))}
          <Problem message={problem} />
        </div>
      )}
      <ListSection
        title="Largest sessions"
        description="Freeing removes only what can be rebuilt, and stops an idle agent. The files return when the session is used again."
        list={{ ...usage, value: value?.sessions ?? null }}
        empty={value?.measuring ? MEASURING : "There are no sessions."}
        isPartial
        action={
          may("session:archive") && (
            <Button disabled={isBusy} onClick={() => free({})}>
              Free all resting
            </Button>
          )
        }
      >
        {(session) => (
          <div key={session.id} class="setting">
            <SessionSummary {...session} />
            {session.state === "full" && may("session:archive") && (
              <Button
                disabled={isBusy}
                aria-label={`Free ${session.name ?? "private session"}`}
                onClick={() => free({ sessionId: session.id })}
              >
                Free
              </Button>
            )}
          </div>
        )}
      </ListSection>
      {isOperator && <Tenants ownBytes={value?.totalBytes} />}
    </SettingsFrame>
  );
}

function SessionSummary({ id, name, totalBytes, createdBy, archived, updatedAt, state }: SessionSize): JSX.Element {
  const facts = [
    displayName(createdBy),
    ago(Date.parse(updatedAt), now.value),
    archived && "archived",
    state !== "full" && WORKSPACE_STATES[state],
  ];
  return (
    <div class="breakable">
      {name === null ? <span>Private session</span> : <Link to={{ page: "conversation", sessionId: id }}>{name}</Link>}
      <p class="soft">
        <strong>{sizeText(totalBytes)}</strong> · {facts.filter(Boolean).join(" · ")}
      </p>
    </div>
  );
}

function Tenants({ ownBytes }: { readonly ownBytes: number | undefined }): JSX.Element {
  const overview = useMeasured(() => rest.storage.overview(), ownBytes);
  const { value } = overview;
  const description = value === null ? "" : `${diskText(value.disk)} ${value.measuring ? MEASURING : ""}`;
  return (
    <ListSection title="Largest tenants" description={description} list={{ ...overview, value: value?.tenants ?? null }} isPartial>
      {({ id, totalBytes }) => (
        <Row key={id} name={id}>
          <span>{sizeText(totalBytes)}</span>
        </Row>
      )}
    </ListSection>
  );
}

/** Loads sizes, and again until the gateway has measured everything. */
function useMeasured<Body extends { readonly measuring: boolean }>(
  read: () => Promise<{ readonly body: Body }>,
  dependency?: unknown,
): Reloadable<Body> {
  const loaded = useLoaded(async () => (await read()).body, [dependency]);
  usePolling(loaded, loaded.value?.measuring, POLL_MS);
  return loaded;
}
