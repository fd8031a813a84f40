import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { AgentProgram } from "#sdk";
import { programStatus } from "../../../shared/program-status.ts";
import { rest } from "../gateway/rest.ts";
import { useIsOperator } from "../gateway/use-may-see.ts";
import { usePolling } from "../page/reloading.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { ListSection } from "../ui/list-section.tsx";
import { requested } from "../ui/requested.ts";
import { usePrograms } from "./choices.tsx";

const REFRESH_MS = 1_000;

/** The agent programs with their versions, which operators can change. */
export function ProgramList(): JSX.Element {
  const isOperator = useIsOperator();
  const list = usePrograms();
  usePolling(list, list.value?.some(isInstalling), REFRESH_MS);
  const change = isOperator ? "Running agents keep their version when you change it." : "An operator can update them.";
  return (
    <ListSection title="Programs" description={`The gateway installs each program once. ${change}`} list={list}>
      {(program) => <ProgramRow key={program.id} program={program} mayChange={isOperator} onChange={list.reload} />}
    </ListSection>
  );
}

function isInstalling({ installation }: AgentProgram): boolean {
  return installation?.state === "running";
}

interface ProgramRowProps {
  readonly program: AgentProgram;
  readonly mayChange: boolean;
  readonly onChange: () => void;
}

function ProgramRow({ program, mayChange, onChange }: ProgramRowProps): JSX.Element {
  const { id: programId, name, version: tested, installedVersion, usesOwnCommand, installation } = program;
  const [newest, setNewest] = useState<string | null>(null);
  const { run, isBusy, problem } = useAction();
  const findNewest = async () => setNewest((await rest.agentPrograms.readNewest({ programId })).body.version);
  const install = (version: string) => requested(() => rest.agentPrograms.install({ programId, body: { version } })).then(onChange);
  const button = (text: string, action: () => Promise<void>) => (
    <Button key={text} disabled={isBusy || isInstalling(program)} aria-label={`${text}: ${name}`} onClick={() => run(action)}>
      {text}
    </Button>
  );
  const offered = [...new Set([tested, newest ?? tested])].filter((version) => version !== installedVersion);
  return (
    <div class="setting wraps">
      <div>
        {name} <code class="soft">{programId}</code>
        <p role="status" class={installation?.state === "failed" ? "bad" : "soft"}>
          {programStatus(program)}
        </p>
        <p class="soft">
          Tested: {tested}
          {newest !== null && ` · Newest: ${newest}`}
        </p>
        <Problem message={problem} />
      </div>
      {mayChange && !usesOwnCommand && (
        <>
          {offered.map((version) => button(`Install ${version} (${version === tested ? "tested" : "not tested"})`, () => install(version)))}
          {installedVersion !== undefined && newest === null && button("Check for an update", findNewest)}
        </>
      )}
    </div>
  );
}
