"""Shared fixtures."""

from collections.abc import Iterator

import pytest

from diminuendo import SyncRestClient

from .testing.processes import ConcordanceProcess, GatewayProcess


@pytest.fixture(scope="session")
def gateway() -> Iterator[GatewayProcess]:
    """A gateway shared by tests, which must not stop it."""
    with GatewayProcess() as process:
        yield process


@pytest.fixture
def rest(gateway: GatewayProcess) -> Iterator[SyncRestClient]:
    """A synchronous client of the shared gateway."""
    with SyncRestClient(gateway.url) as client:
        yield client


@pytest.fixture
def own_gateway() -> Iterator[GatewayProcess]:
    """A gateway of the test's own, which it may stop."""
    with GatewayProcess() as process:
        yield process


@pytest.fixture(scope="session")
def concordance() -> Iterator[ConcordanceProcess]:
    """A cluster of one node shared by tests, which must not stop it."""
    with ConcordanceProcess() as process:
        yield process
