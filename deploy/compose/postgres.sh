#!/bin/sh
# Runs one of two servers of PostgreSQL. The primary acknowledges a commit only once the standby has stored it, so a failover loses nothing.
# A server without data becomes the standby of the other one, named by OTHER. With IS_FIRST, it creates the database if there is no other.
set -eu

other_is_primary() {
  [ "$(PGCONNECT_TIMEOUT=2 psql -h "$OTHER" -U postgres -Atc 'SELECT pg_is_in_recovery()' 2>/dev/null)" = f ]
}

create() {
  echo "$PGPASSWORD" | initdb -U postgres --pwfile /dev/stdin --auth-local trust --auth-host scram-sha-256 --data-checksums -E UTF8
  # The proxy finds the primary by signing in as probe, which has no rights.
  cat > "$PGDATA/pg_hba.conf" <<END
local all         all               trust
host  postgres    probe         all trust
host  all         all           all scram-sha-256
host  replication postgres      all scram-sha-256
END
  postgres --single -c exit_on_error=on postgres > /dev/null <<END
CREATE ROLE probe LOGIN CONNECTION LIMIT 5
REVOKE TEMPORARY ON DATABASE postgres FROM PUBLIC
CREATE ROLE diminuendo LOGIN PASSWORD '$DATABASE_PASSWORD'
CREATE DATABASE diminuendo OWNER diminuendo
END
}

if [ ! -s "$PGDATA/PG_VERSION" ]; then
  if [ "${IS_FIRST:-}" = true ] && ! pg_isready -q -h "$OTHER"; then
    create
  else
    until other_is_primary; do sleep 1; done
    pg_basebackup -h "$OTHER" -U postgres -D "$PGDATA" --checkpoint fast
    touch "$PGDATA/standby.signal"
  fi
elif [ ! -e "$PGDATA/standby.signal" ] && other_is_primary; then
  echo "This server was a primary, and $OTHER is one now. If you have promoted $OTHER, remove this server's volume: it then becomes the standby." >&2
  exit 1
fi

chmod 0700 "$PGDATA"
exec postgres -c listen_addresses='*' -c synchronous_standby_names=standby -c wal_keep_size=1GB \
  -c primary_conninfo="host=$OTHER user=postgres application_name=standby" "$@"
