import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { GithubIssue, GithubRepository } from "#sdk";
import { collect } from "../../../shared/collect.ts";
import { chosenRepository } from "../gateway/repositories.ts";
import { rest } from "../gateway/rest.ts";
import { Button } from "../ui/button.tsx";
import { Dialog } from "../ui/dialog.tsx";
import { Choice } from "../ui/fields.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { recentFirst, recentRepositories, rememberRepository } from "./recent-repositories.ts";

/** Number of repositories and of issues that are shown. */
const SHOWN = 30;
/** Number of branches to choose from. */
const BRANCHES = 100;
/** Time without another key after which the search begins, in ms. */
const PAUSE_MS = 200;

interface GithubDialogProps {
  /** Called with the text of an issue that the task is about. */
  readonly onIssue: (prompt: string) => void;
  readonly onClose: () => void;
}

/** Chooses the repository of the GitHub integration that a new task begins with, and optionally an issue. */
export function GithubDialog({ onIssue, onClose }: GithubDialogProps): JSX.Element {
  const [search, setSearch] = useState("");
  const [picked, setPicked] = useState<GithubRepository | null>(null);
  if (picked !== null) return <Details repository={picked} onIssue={onIssue} onBack={() => setPicked(null)} onClose={onClose} />;
  const choose = (repository: GithubRepository) => {
    rememberRepository(repository);
    setPicked(repository);
  };
  return (
    <Dialog title="Choose a repository" class="large" onClose={onClose}>
      <input
        type="search"
        class="input"
        aria-label="Find a repository"
        placeholder="Find a repository"
        value={search}
        onInput={({ currentTarget }) => setSearch(currentTarget.value)}
      />
      <Repositories search={search.trim()} onChoose={choose} />
      {chosenRepository.value !== null && (
        <div class="dialog-actions">
          <Button
            onClick={() => {
              chosenRepository.value = null;
              onClose();
            }}
          >
            Without a repository
          </Button>
        </div>
      )}
    </Dialog>
  );
}

function Repositories({ search, onChoose }: { search: string; onChoose: (repository: GithubRepository) => void }): JSX.Element {
  const { value, problem } = useLoaded(async () => {
    if (search !== "") await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    return collect(rest.github.repositories({ limit: SHOWN, query: search }), SHOWN);
  }, [search]);
  if (problem !== null) return <p class="bad">{problem.message}</p>;
  if (value === null) return <Skeleton lines={4} />;
  if (value.length === 0) return <p class="soft">Nothing found</p>;
  return (
    <ul class="choices" aria-label="Repositories">
      {recentFirst(value, recentRepositories()).map((repository) => (
        <li key={repository.url}>
          <Button variant="plain" onClick={() => onChoose(repository)}>
            <span class="cut">
              {repository.owner}/<strong>{repository.name}</strong>
            </span>
            <span class="soft cut">{repository.description}</span>
          </Button>
        </li>
      ))}
    </ul>
  );
}

interface DetailsProps extends GithubDialogProps {
  readonly repository: GithubRepository;
  readonly onBack: () => void;
}

function Details({ repository, onIssue, onBack, onClose }: DetailsProps): JSX.Element {
  const { owner, name, defaultBranch } = repository;
  const [branch, setBranch] = useState(defaultBranch);
  const branches = useLoaded(() => collect(rest.github.branches({ owner, repository: name, limit: BRANCHES }), BRANCHES), [owner, name]);
  const issues = useLoaded(() => collect(rest.github.issues({ owner, repository: name, limit: SHOWN }), SHOWN), [owner, name]);
  const problem = branches.problem ?? issues.problem;
  const choose = (issue?: GithubIssue) => {
    chosenRepository.value = { owner, name, ...(branch === defaultBranch ? {} : { ref: branch }) };
    if (issue !== undefined) onIssue([issue.title, issue.body.trim(), issue.url].filter((part) => part !== "").join("\n\n"));
    onClose();
  };
  const others = (branches.value ?? []).map((found) => found.name).filter((other) => other !== defaultBranch);
  return (
    <Dialog title={`${owner}/${name}`} class="large" onClose={onClose}>
      <Choice label="Branch" value={branch} choices={[defaultBranch, ...others].map((each) => [each, each])} onChange={setBranch} />
      {problem !== null && <p class="bad">{problem.message}</p>}
      <div class="dialog-actions">
        <Button onClick={onBack}>Choose another</Button>
        <Button variant="primary" onClick={() => choose()}>
          Use this repository
        </Button>
      </div>
      {(issues.value ?? []).length > 0 && (
        <>
          <h3>Or begin with an issue</h3>
          <ul class="choices">
            {issues.value?.map((issue) => (
              <li key={issue.number}>
                <Button variant="plain" onClick={() => choose(issue)}>
                  <span class="cut" dir="auto">
                    {issue.title}
                  </span>
                  <span class="soft">#{issue.number}</span>
                </Button>
              </li>
            ))}
          </ul>
        </>
      )}
    </Dialog>
  );
}
