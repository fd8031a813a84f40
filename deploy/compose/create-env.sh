#!/bin/sh
# Writes new secrets to .env beside this file, unless it exists. Keep a copy: backups cannot be read without ENCRYPTION_KEYS.
set -euC
umask 077
file="$(dirname "$0")/.env"
if [ -e "$file" ]; then
  echo "$file exists, and stays as it is. The data can be read only with its secrets." >&2
  exit 1
fi
hex() { od -An -N24 -tx1 /dev/urandom | tr -d ' \n'; }
cat > "$file" <<END
POSTGRES_PASSWORD=$(hex)
DATABASE_PASSWORD=$(hex)
PEER_KEY=$(hex)
ENCRYPTION_KEYS=first:$(head -c 32 /dev/urandom | base64)
END
