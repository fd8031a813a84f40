#!/bin/sh
# Runs one of two servers of PostgreSQL. The primary acknowledges a commit only once the standby has stored it, so a failover loses nothing.
# A server without data becomes the standby of the other one, named by OTHER. With IS_FIRST, it creates the database if there is no other.
set -eu

fail() {
  echo "$1" >&2
  exit 1
}

ask_other() {
  PGCONNECT_TIMEOUT=2 psql -h "$OTHER" -U postgres -Atc "$1" 2>/dev/null
}

other_is_primary() {
  [ "$(ask_other 'SELECT pg_is_in_recovery()')" = f ]
}

# The other server may have the data, and be starting at the same time. pg_isready exits with 2 if nothing answers.
other_is_absent() {
  for _ in 1 2 3 4 5; do
    pg_isready -q -h "$OTHER" || [ $? != 2 ] && return 1
    sleep 1
  done
}

other_is_copy() {
  pg_controldata | grep -q " $(ask_other 'SELECT system_identifier FROM pg_control_system()')\$"
}

create() {
  printf '%s\n' "$PGPASSWORD" | initdb -U postgres --pwfile /dev/stdin --auth-local trust --auth-host scram-sha-256 --data-checksums -E UTF8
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

case "$DATABASE_PASSWORD" in
  *[!A-Za-z0-9._~-]*) fail "DATABASE_PASSWORD must have only letters, digits and . _ ~ -, because it is a part of DATABASE_URL." ;;
esac

if [ ! -s "$PGDATA/PG_VERSION" ]; then
  if [ "${IS_FIRST:-}" = true ] && other_is_absent; then
    create
  else
    until other_is_primary; do sleep 1; done
    pg_basebackup -h "$OTHER" -U postgres -D "$PGDATA" --checkpoint fast
    touch "$PGDATA/standby.signal"
  fi
elif [ ! -e "$PGDATA/standby.signal" ] && other_is_primary; then
  other_is_copy || fail "$OTHER has created another database while this server was away. Keep this server's volume, and remove that of $OTHER."
  fail "This server was a primary, and $OTHER is one now. If you have promoted $OTHER, remove this server's volume: it then becomes the standby."
fi

chmod 0700 "$PGDATA"
exec postgres -c listen_addresses='*' -c synchronous_standby_names=standby -c wal_keep_size=1GB \
  -c primary_conninfo="host=$OTHER user=postgres application_name=standby" "$@"
