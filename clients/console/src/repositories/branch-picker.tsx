import GitBranch from "lucide/dist/esm/icons/git-branch.mjs";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Repository } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { ChipSelect } from "../ui/chip-select.tsx";
import { Drawing } from "../ui/icon.tsx";
import { lazy } from "../ui/lazy.tsx";
import { PAGE } from "../ui/use-lists.ts";
import { useLoaded } from "../ui/use-loaded.ts";
import { choice, choose } from "./source-choice.ts";

const StartDialog = lazy(async () => (await import("./start-dialog.tsx")).StartDialog, true);

/** Values that no branch can have. */
const [OTHER, PULL_REQUEST] = [":other", ":pull-request"];

/** Chooses the branch or pull request that a new task begins from. */
export function BranchPicker({ repository }: { repository: Repository }): JSX.Element {
  const { id: repositoryId, state, defaultBranch } = repository;
  const { ref, pullRequest } = choice.value;
  const [isAsking, setIsAsking] = useState(false);
  const { value: branches } = useLoaded(
    async () => (state === "ready" ? Array.fromAsync(rest.repositories.branches({ repositoryId, includeRemote: true, limit: PAGE })) : []),
    [state],
  );
  const names = new Set([
    ...(ref === undefined ? [] : [ref]),
    ...(branches ?? []).map(({ name }) => name).filter((name) => name !== defaultBranch),
  ]);
  const number = typeof pullRequest === "string" ? /\/(?:pulls?|merge_requests)\/(\d+)/.exec(pullRequest)?.[1] : pullRequest;
  const title = pullRequest === undefined ? undefined : `Pull request #${number ?? "?"}`;
  const change = (value: string) => {
    if (value === OTHER) setIsAsking(true);
    else if (value !== PULL_REQUEST) choose({ ref: value || undefined, pullRequest: undefined });
  };
  return (
    <>
      <ChipSelect
        label="Branch"
        value={title === undefined ? (ref ?? "") : PULL_REQUEST}
        choices={[
          ["", defaultBranch ?? "Default branch"],
          ...(title === undefined ? [] : [[PULL_REQUEST, title] as const]),
          ...[...names].sort().map((name) => [name, name] as const),
          [OTHER, "Pull request or other branch…"],
        ]}
        onChange={change}
      >
        <Drawing node={GitBranch} size={15} />
        <span class="cut">{title ?? ref ?? defaultBranch ?? "Default branch"}</span>
      </ChipSelect>
      {isAsking && <StartDialog onClose={() => setIsAsking(false)} />}
    </>
  );
}
