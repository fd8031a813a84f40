"""A landing, with a real gateway."""

import subprocess
import time
from pathlib import Path

from diminuendo import SyncRestClient

from .testing.processes import GatewayProcess


def test_a_session_lands_in_its_folder(rest: SyncRestClient, gateway: GatewayProcess, tmp_path: Path) -> None:
    def git(*arguments: str) -> str:
        identity = ["-c", "user.name=t", "-c", "user.email=t@example.com", "-c", "commit.gpgsign=false"]
        return subprocess.check_output(["git", *identity, *arguments], cwd=tmp_path, text=True).strip()

    git("init", "-qb", "main")
    git("commit", "-qm", "Begin", "--allow-empty")
    repository = rest.repositories.create(kind="folder", location=str(tmp_path), test_command="test -e work.txt").value
    session_id = rest.sessions.create(agent_type="echo", source={"repositoryId": repository["id"]}).value["id"]
    rest.turns.run(session_id=session_id, text="Add a file")
    (gateway.data_dir / "sessions" / session_id / "workspace/work.txt").write_text("Python")

    landing = rest.landings.create(session_id=session_id, max_rounds=0).value
    while landing["state"] not in ("landed", "held"):
        time.sleep(0.1)
        landing = rest.landings.read(session_id=session_id, landing_id=landing["id"]).value
    assert (landing["state"], landing.get("commit")) == ("landed", git("rev-parse", "HEAD"))
    assert git("show", "HEAD:work.txt") == "Python"
