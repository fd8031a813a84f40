# Generated from spec/common/permissions.tsp by `npm run generate`. Do not edit.

"""Roles and their permissions.

- `session:create`: Create and fork sessions.
- `session:read`: Read sessions, their events and their files.
- `session:write`: Change sessions, run and stop turns, answer questions, and use terminals.
- `session:delete`: Delete sessions.
- `session:delete_own`: Delete the sessions that the caller has created.
- `session:archive`: Archive and unarchive sessions.
- `session:steer`: Send guidance to a running turn.
- `session:manage`: List and open the private sessions of others, and change who can see a session of another user.
- `host:grant`: Permit further hosts in the sandboxes of sessions, as far as the operator allows.
- `member:read`: Read the tenant's members.
- `member:write`: Add members and change their roles.
- `member:delete`: Remove members.
- `billing:read`: Read the balance, the ledger and the usage.
- `billing:read_own`: Read the usage of the caller's own turns.
- `billing:write`: Grant credits.
- `tenant:admin`: Administer the tenant.
- `project:read`: Read projects.
- `project:write`: Create and change projects.
- `project:manage`: Delete projects.
- `automation:read`: Read automations and their runs.
- `automation:write`: Create, change and run automations.
- `automation:manage`: Delete automations of other users.
- `skill:read`: Read skills.
- `skill:write`: Create and change skills.
- `skill:manage`: Delete skills, and enable them for the whole tenant.
- `file:read`: Read and download files.
- `file:write`: Upload files.
- `file:manage`: Delete files of other users.
- `room:read`: List and join rooms, and read their events.
- `room:write`: Send events to rooms, and direct messages.
- `room:create`: Create rooms, and change and delete the caller's own.
- `room:manage`: Enter all private rooms, issue and revoke room tokens, send events that are reserved for the backend, and change and delete rooms of other users.
- `credential:read`: Read the names of credentials, and what uses them.
- `credential:manage`: Store, replace and delete credentials.
- `integration:manage`: Set up and remove integrations.
- `config:read`: Read configuration.
- `config:write`: Write the caller's own configuration and that of sessions and projects.
- `config:manage`: Write the tenant's settings.
- `audit:read`: Read the audit log.
"""

from collections.abc import Mapping
from typing import Final
from .types import Permission, Role

ROLES: Final[tuple[Role, ...]] = (
    "owner",
    "admin",
    "billing_admin",
    "member",
    "viewer",
)
"""All roles, from the most to the least privileged."""

PERMISSIONS_OF: Mapping[Role, frozenset[Permission]] = {
    "owner": frozenset(
        {
            "session:create",
            "session:read",
            "session:write",
            "session:delete",
            "session:archive",
            "session:steer",
            "member:read",
            "member:write",
            "member:delete",
            "billing:read",
            "billing:write",
            "tenant:admin",
            "session:delete_own",
            "billing:read_own",
            "host:grant",
            "project:read",
            "project:write",
            "project:manage",
            "automation:read",
            "automation:write",
            "automation:manage",
            "skill:read",
            "skill:write",
            "skill:manage",
            "file:read",
            "file:write",
            "file:manage",
            "room:read",
            "room:write",
            "room:create",
            "room:manage",
            "credential:read",
            "credential:manage",
            "integration:manage",
            "config:read",
            "config:write",
            "config:manage",
            "session:manage",
            "audit:read",
        },
    ),
    "admin": frozenset(
        {
            "session:create",
            "session:read",
            "session:write",
            "session:delete",
            "session:archive",
            "session:steer",
            "member:read",
            "member:write",
            "billing:read",
            "session:delete_own",
            "billing:read_own",
            "host:grant",
            "project:read",
            "project:write",
            "project:manage",
            "automation:read",
            "automation:write",
            "automation:manage",
            "skill:read",
            "skill:write",
            "skill:manage",
            "file:read",
            "file:write",
            "file:manage",
            "room:read",
            "room:write",
            "room:create",
            "room:manage",
            "credential:read",
            "credential:manage",
            "integration:manage",
            "config:read",
            "config:write",
            "config:manage",
            "session:manage",
            "audit:read",
        },
    ),
    "billing_admin": frozenset(
        {
            "session:create",
            "session:read",
            "session:write",
            "session:archive",
            "session:steer",
            "billing:read",
            "billing:write",
            "session:delete_own",
            "billing:read_own",
            "host:grant",
            "project:read",
            "project:write",
            "automation:read",
            "automation:write",
            "skill:read",
            "skill:write",
            "file:read",
            "file:write",
            "room:read",
            "room:write",
            "room:create",
            "config:read",
            "config:write",
        },
    ),
    "member": frozenset(
        {
            "session:create",
            "session:read",
            "session:write",
            "session:archive",
            "session:steer",
            "session:delete_own",
            "billing:read_own",
            "host:grant",
            "project:read",
            "project:write",
            "automation:read",
            "automation:write",
            "skill:read",
            "skill:write",
            "file:read",
            "file:write",
            "room:read",
            "room:write",
            "room:create",
            "config:read",
            "config:write",
        },
    ),
    "viewer": frozenset(
        {
            "session:read",
            "project:read",
            "automation:read",
            "skill:read",
            "file:read",
            "room:read",
            "config:read",
        },
    ),
}
