import { expect, test } from "vitest";
import { startClone } from "./testing/cloned-session.ts";

const STATE = "git status --porcelain; git log --format=%H; git ls-files --stage; readlink link; ./run.sh; cat .env";

test("a fork has HEAD, index, modes, links and ignored files as of its event, on its own branch", async () => {
  const { gateway, original, fork, lastSeq } = await startClone({ "a.txt": "a\n", "gone.txt": "gone\n" });
  const state = await original.shell(
    `ln -s a.txt link; git add link; git commit -qm Link; echo staged > a.txt; git add a.txt; echo changed > a.txt; rm gone.txt
     echo 'echo runs' > run.sh; chmod +x run.sh; mkdir -p .git/info; echo .env >> .git/info/exclude; echo own > .env
     ${STATE}`,
  );
  const seq = lastSeq();
  expect(state).toMatch(/^MM a.txt\n D gone.txt\n\?\? run.sh\n.*\na.txt\nruns\nown$/s);
  await original.shell("git add -A; git commit -qm Later; echo later > .env");
  const first = await fork({ seq });
  const second = await fork({ seq }, first.id);
  await gateway.request("DELETE", `/api/v1/sessions/${original.id}`);
  for (const { shell, source, id } of [first, second]) {
    expect(source?.branch).toContain(id.slice(0, 8));
    expect(await shell(`${STATE}; git branch --show-current; git rev-list --count origin/main`)).toBe(`${state}\n${source?.branch}\n1`);
  }
});
