import { inByteOrder, PLATFORM_SCOPE, scopedToPlatform } from "./scopes.ts";

/** The tables of version 2 of the platform. Its journal and its idempotent requests are in the tables of the registries. */
export const PLATFORM_TABLES = inByteOrder(`
  CREATE TABLE operators (
    user_id text, email text NOT NULL, created_at bigint NOT NULL,
    PRIMARY KEY (user_id)
  );
  ${scopedToPlatform("operators")}

  CREATE TABLE operator_invitations (
    id text, token_hash text NOT NULL, tenant_id text NOT NULL, created_at bigint NOT NULL, expires_at bigint NOT NULL, accepted_by text,
    accepted_email text,
    PRIMARY KEY (id), UNIQUE (token_hash)
  );
  ${scopedToPlatform("operator_invitations")}

  CREATE TABLE memberships (
    user_id text, tenant_id text,
    PRIMARY KEY (user_id, tenant_id)
  );
  ${scopedToPlatform("memberships")}

  CREATE TABLE mail_domains (
    tenant_id text, domain text, confirmed_at bigint NOT NULL,
    PRIMARY KEY (tenant_id, domain)
  );
  ${scopedToPlatform("mail_domains")}

  CREATE TABLE facts (
    name text, value text NOT NULL,
    PRIMARY KEY (name)
  );
  ${scopedToPlatform("facts")}

  CREATE TABLE tenants (
    id text, name text NOT NULL, note text NOT NULL, state text NOT NULL, totals text, purged_steps text NOT NULL DEFAULT '[]',
    created_at bigint NOT NULL, state_changed_at bigint NOT NULL, version bigint NOT NULL,
    PRIMARY KEY (id)
  );
  ${scopedToPlatform("tenants")}

  CREATE TABLE flags (
    document text NOT NULL, version bigint NOT NULL
  );
  INSERT INTO flags VALUES ('[]', 1);
  ${scopedToPlatform("flags")}

  INSERT INTO registries (tenant_id) VALUES ('${PLATFORM_SCOPE}');
`);
