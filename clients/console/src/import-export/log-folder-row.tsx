import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { Row } from "../settings/row.tsx";
import { Button } from "../ui/button.tsx";
import { useAction } from "../ui/form.tsx";
import { logArchive } from "./log-archive.ts";

/** Lets the person choose the folder of Claude Code or Codex, and packs its logs. */
export function LogFolderRow({ isBusy, onPacked }: { isBusy: boolean; onPacked: (archive: File) => void }): JSX.Element {
  const { run, isBusy: isPacking, problem } = useAction();
  const picker = useRef<HTMLInputElement>(null);
  const choose = ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
    const files = [...(currentTarget.files ?? [])];
    currentTarget.value = "";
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
        <Button disabled={isBusy || isPacking} onClick={() => picker.current?.click()}>
          Choose a folder
        </Button>
        <input ref={picker} type="file" hidden {...{ webkitdirectory: true }} onChange={choose} />
      </Row>
      {problem !== null && (
        <p class="bad padded" role="alert">
          {problem}
        </p>
      )}
    </>
  );
}
