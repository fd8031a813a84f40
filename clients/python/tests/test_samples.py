"""The Python samples of the OpenAPI document."""

import json
import subprocess
import sys
from pathlib import Path

DOCUMENT = Path(__file__).parents[3] / "generated/openapi/gateway.json"
WRONG = 'from diminuendo import SyncRestClient\n\nSyncRestClient("").sessions.read()\n'


def test_every_endpoint_has_a_sample_that_is_well_typed(tmp_path: Path) -> None:
    for path, item in json.loads(DOCUMENT.read_text(encoding="utf-8"))["paths"].items():
        for operation in item.values():
            if "x-codeSamples" not in operation and not path.startswith("/api/"):
                continue  # The SDKs have no methods for sign-in, hooks and answer links.
            [source] = [sample["source"] for sample in operation["x-codeSamples"] if sample["lang"] == "Python"]
            (tmp_path / f"{operation['operationId']}.py").write_text(source, encoding="utf-8")
    (tmp_path / "wrong.py").write_text(WRONG, encoding="utf-8")
    command = [sys.executable, "-m", "mypy", "--strict", "--no-incremental", "--no-error-summary", "."]
    errors = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False).stdout.splitlines()
    assert {error.split(":")[0] for error in errors} == {"wrong.py"}, "\n".join(errors)
