#!/bin/sh
# Writes new secrets to .env beside this file, and never replaces one. Keep a copy: backups cannot be read without ENCRYPTION_KEYS.
# With --workers it also selects workers.yaml, in a new .env or an existing one.
set -euC
umask 077
cd "$(dirname "$0")"

fail() {
  echo "$1" >&2
  exit 1
}

hex() { od -An -N24 -tx1 /dev/urandom | tr -d ' \n'; }

case "$*" in
  "") [ ! -e .env ] || fail "$PWD/.env exists, and stays as it is. The data can be read only with its secrets." ;;
  --workers) ! grep -qs '^BUCKET_SECRET=' .env || fail "$PWD/.env already has the settings for workers, and stays as it is." ;;
  *) fail "Usage: create-env.sh [--workers]" ;;
esac

[ -e .env ] || cat > .env <<END
POSTGRES_PASSWORD=$(hex)
DATABASE_PASSWORD=$(hex)
PEER_KEY=$(hex)
ENCRYPTION_KEYS=first:$(head -c 32 /dev/urandom | base64)
END
[ "$*" = --workers ] || exit 0

secret=$(hex)
# A bucket that already has the uploads must stay the bucket.
own_bucket=$(grep -hsE '^ *(export +)?OBJECTS_URL *[=:].*s3:' .env gateway.env | tail -n 1)
files=compose.yaml:workers.yaml
# With COMPOSE_FILE, Compose no longer looks for this file.
for file in compose.override.yaml compose.override.yml; do [ ! -e $file ] || files=$files:$file; done
cat >> .env <<END

COMPOSE_PATH_SEPARATOR=:
COMPOSE_FILE=$files
BUCKET_SECRET=$secret
${own_bucket:-OBJECTS_URL=s3://diminuendo:$secret@diminuendo?endpoint=http://bucket:8333}
END
