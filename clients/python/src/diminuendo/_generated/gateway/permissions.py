# Generated from spec/common/permissions.tsp by `npm run generate`. Do not edit.

"""Roles and their permissions.

- `session:create`: Create, fork and import sessions, test agents, store personal keys and sign-ins, and read repositories and issues at GitHub.
- `session:read`: Read sessions, their events and their files, search and export them, read the journal, repositories and agents, and delete the caller's own permission rules and personal keys.
- `session:write`: Change sessions, run and stop turns, answer questions, use terminals, and commit, push, land and propose their work.
- `session:delete`: Delete the sessions of any user, also through a retention policy.
- `session:delete_own`: Delete the sessions that the caller has created.
- `session:archive`: Archive and unarchive sessions, and free the disk space of idle ones.
- `session:steer`: Send guidance to a running turn.
- `session:manage`: List and open the private sessions of others, change who can see their sessions, and see and free their disk space.
- `host:grant`: Permit further hosts in the sandboxes of sessions, as far as the operator allows.
- `member:read`: Read the tenant's members and roles.
- `member:write`: Add and invite members, change their roles, define and delete custom roles, and list and revoke the API keys of others.
- `member:delete`: Remove members, list what they hold, and erase their data.
- `billing:read`: Read the balance, the ledger, the budget and everybody's usage.
- `billing:read_own`: Read the usage of the caller's own turns.
- `billing:write`: Set and remove the budget's limits and the prices of agents, and grant credits if the operator allows it.
- `tenant:admin`: Set up single sign-on and directories, which decide who is a member with which role, and keep the authors of imported data.
- `project:read`: Read projects.
- `project:write`: Create and change projects.
- `project:manage`: Delete projects.
- `automation:read`: Read automations, their runs, and the caller's jobs.
- `automation:write`: Create, change, run and delete the caller's own automations, decide approval steps, and cancel and retry the caller's jobs.
- `automation:manage`: Pause and delete the automations of other users, cancel their runs, and read, cancel and retry their jobs.
- `skill:read`: Read skills.
- `skill:write`: Create and change skills, and enable them for sessions and projects.
- `skill:manage`: Delete skills, and make changes to them that affect the whole tenant.
- `file:read`: Read and download files, and create links that download them without a sign-in.
- `file:write`: Upload files, and delete and restore the caller's own.
- `file:manage`: Delete and restore files of other users, and list and cancel their uploads.
- `room:read`: List and join rooms, and read their events.
- `room:write`: Send events to rooms, and direct messages.
- `room:create`: Create rooms, and change, delete and invite to the caller's own.
- `room:manage`: Enter all private rooms, issue and revoke room tokens, send events that are reserved for the backend, and change and delete rooms of other users.
- `credential:read`: Read the names of credentials, and what uses them.
- `credential:manage`: Store, replace and delete credentials, add and delete agents and MCP servers, give repositories a login, and merge pull requests and land work at a server.
- `integration:manage`: Set up and remove integrations, webhooks and repositories, set the commands that repositories run, and revoke permitted hosts.
- `config:read`: Read configuration, the tenant's settings and integrations, and the caller's own API keys.
- `config:write`: Write the caller's own configuration and that of sessions and projects, and create, rotate and revoke the caller's API keys.
- `config:manage`: Write the tenant's settings, such as retention and approvers, and set the MCP servers of agents.
- `audit:read`: Read and export the audit log, and send the tenant's events to webhooks.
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
