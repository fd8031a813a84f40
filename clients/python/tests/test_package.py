"""The installed package."""

import shutil
import subprocess
import sys
import sysconfig
import venv
from pathlib import Path

from .testing.processes import ROOT, GatewayProcess

PROGRAM = """
import asyncio, sys
from importlib.metadata import files, version
import diminuendo

async def main():
    async with diminuendo.GatewayClient(sys.argv[1]) as client:
        created = await client.create_session(agent_type="echo")
        session = await client.join(created["session"]["id"])
        print((await (await session.run_turn("Hello")).ended())["finalText"])

asyncio.run(main())
with diminuendo.SyncRestClient(sys.argv[1]) as rest:
    assert rest.turns.run(agent_type="echo", text="[1]", output_schema={"type": "array"})["output"] == [1]
assert "pydantic" not in sys.modules
print(diminuendo.__file__)
print(*sorted(str(file) for file in files("diminuendo") if file.suffix != ".pyc"))
"""


def run(*command: str | Path, cwd: Path) -> str:
    done = subprocess.run([str(part) for part in command], cwd=cwd, capture_output=True, text=True, timeout=120)
    assert done.returncode == 0, done.stderr
    return done.stdout


def test_it_builds_from_a_git_url_and_runs_in_an_environment_elsewhere(tmp_path: Path, gateway: GatewayProcess) -> None:
    repository = tmp_path / "repository"
    package = repository / "clients/python"
    shutil.copytree(ROOT / "clients/python", package, ignore=shutil.ignore_patterns(".*", "__pycache__", "tests"))
    run("git", "init", "-q", cwd=repository)
    run("git", "add", ".", cwd=repository)
    run("git", "-c", "user.name=t", "-c", "user.email=t@example.com", "-c", "commit.gpgsign=false", "commit", "-qm", "all", cwd=repository)

    pip = (sys.executable, "-m", "pip", "-q", "--disable-pip-version-check")
    source = f"git+file://{repository}#subdirectory=clients/python"
    run(*pip, "wheel", "--no-index", "--no-deps", "--no-build-isolation", source, cwd=tmp_path)
    environment = tmp_path / "environment"
    venv.create(environment)
    python = environment / "bin/python"
    run(*pip, "--python", python, "install", "--no-index", "--no-deps", next(tmp_path.glob("*.whl")), cwd=tmp_path)
    # Dependencies come from the test environment; packages of the new environment take precedence.
    places = run(python, "-c", "import sysconfig; print(sysconfig.get_path('purelib'))", cwd=tmp_path).strip()
    Path(places, "dependencies.pth").write_text(sysconfig.get_path("purelib"))

    said, place, files = run(python, "-c", PROGRAM, gateway.url, cwd=tmp_path).splitlines()
    assert said == "Hello"
    assert Path(place).is_relative_to(environment)
    sources = package / "src"
    expected = {str(file.relative_to(sources)) for file in sources.rglob("*") if file.is_file()}
    assert "diminuendo/py.typed" in expected and "diminuendo/_generated/gateway/types.py" in expected
    assert expected <= set(files.split())
