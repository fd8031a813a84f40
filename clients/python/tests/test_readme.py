"""The examples of the README, and the one that opens the reference."""

import asyncio
import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from .testing.processes import ROOT, ConcordanceProcess, GatewayProcess, node

README = Path(__file__).resolve().parents[1] / "README.md"
REFERENCE = README.parents[2] / "generated/reference/index.md"
EXAMPLES = re.findall(r"```python\n(.*?)```", README.read_text() + REFERENCE.read_text(), re.DOTALL)

PRINTED = [
    r"\{'city': 'Lyon'\}\n",
    r"Lyon completed\n",
    r"Hello there\nturn_complete\n",
    r"And this\nresumed after event \d+, the end of turn [0-9a-f-]{36}\n",
    r"(allowed: .+\ndismissed: .+|dismissed: .+\nallowed: .+)\nturn_complete\n",
    r"Greet waits: permission_requested\n",
    r"1 message \{'text': 'Hello'\} to 1\n",
    r"\S+ user:\S+ session\.created sessions/[0-9a-f-]{36}\n",
    r"True True\n409 VERSION_CONFLICT\nRenamed\nHello\n\['Renamed'\]\n",
    r"Hello\nb'A long text'\n\['From a script'\]\n",
    r"landed [0-9a-f]{40}\n",
    (
        r"0 preferences\n\{'value': 'light', 'version': 2\} None\nVERSION_CONFLICT now at 2\n"
        r"set theme dark\nset theme light\ndelete theme None\n"
    ),
    r"1 dark\nlight\nset beta 1\n",
    r"connecting  \nopen  \nSESSION_NOT_FOUND False\nclosed  \n",
    r"(?s).*greets Ada.*\nHello again\n",
]


@pytest.fixture(scope="module")
def examples_gateway(tmp_path_factory: pytest.TempPathFactory) -> Iterator[GatewayProcess]:
    """A gateway on which only the examples run, as on that of a reader. Its agent `author` writes a file, and finds no fault in it."""
    script = """if test -e work.txt; then echo '{"findings":[]}'; else echo Work > work.txt; fi"""
    program = str(ROOT / "server/agents/sandbox/testing/shell-agent.js")
    agents = tmp_path_factory.mktemp("agents") / "agents.json"
    agents.write_text(json.dumps({"author": {"runtime": "acp", "command": node(), "args": [program], "env": {"SCRIPT": script}}}))

    class WithAuthor(GatewayProcess):
        def environment(self) -> dict[str, str]:
            return {**super().environment(), "AGENTS_FILE": str(agents)}

    with WithAuthor() as process:
        yield process


def task_in(folder: Path) -> list[str]:
    """Creates a repository, and returns the arguments of the example that lands a task."""
    folder.mkdir()
    commit = "git -c user.name=t -c user.email=t@example.com -c commit.gpgsign=false commit -qm Begin"
    subprocess.run(["sh", "-ec", f"mkdir tests; echo true > tests/all.sh; git init -qb main; git add .; {commit}"], cwd=folder, check=True)
    return ["author", str(folder), "Write a file"]


async def printed_by(program: Path, *arguments: str) -> str:
    process = await asyncio.create_subprocess_exec(
        sys.executable, "-W", "error", str(program), *arguments, stdout=asyncio.subprocess.PIPE, stderr=asyncio.subprocess.PIPE
    )
    output, errors = await asyncio.wait_for(process.communicate(), 60)
    assert (process.returncode, errors.decode()) == (0, "")
    return output.decode()


def written(folder: Path, gateway: str, concordance: str) -> list[Path]:
    programs = []
    for number, example in enumerate(EXAMPLES):
        program = folder / f"example_{number}.py"
        program.write_text(example.replace("http://127.0.0.1:8080", gateway).replace("127.0.0.1:4100", concordance))
        programs.append(program)
    return programs


def test_every_example_is_known() -> None:
    assert len(EXAMPLES) == len(PRINTED)


@pytest.mark.parametrize("number", range(len(PRINTED)))
async def test_the_examples_run_as_they_are_and_print_what_they_say(
    number: int, tmp_path: Path, examples_gateway: GatewayProcess, concordance: ConcordanceProcess
) -> None:
    program = written(tmp_path, examples_gateway.url, concordance.address)[number]
    arguments = task_in(tmp_path / "repository") if "sys.argv" in EXAMPLES[number] else []
    assert re.fullmatch(PRINTED[number], await printed_by(program, *arguments))


async def test_the_examples_are_well_typed(tmp_path: Path) -> None:
    programs = written(tmp_path, "http://127.0.0.1:8080", "127.0.0.1:4100")
    process = await asyncio.create_subprocess_exec(
        sys.executable, "-m", "mypy", "--strict", "--no-incremental", *map(str, programs), stdout=asyncio.subprocess.PIPE, cwd=tmp_path
    )
    output, _ = await process.communicate()
    assert process.returncode == 0, output.decode()
