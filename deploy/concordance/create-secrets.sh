#!/bin/sh
# Writes an API key to .env, and an authority and a certificate for the given host names to secrets/, beside this file.
# Run it again to renew the certificate, which is valid for 90 days. The keys and the authority stay.
set -eu
if [ $# -eq 0 ]; then
  echo "Usage: $0 HOST..." >&2
  exit 64
fi
names=DNS:localhost,IP:127.0.0.1
for name; do
  case $name in
    *:*) names="$names,IP:$name" ;;
    *[!0-9.]*) names="$names,DNS:$name" ;;
    *) names="$names,IP:$name" ;;
  esac
done
cd "$(dirname "$0")"
umask 077
key=$(openssl rand -hex 24)
[ -e .env ] || echo "CONCORDANCE_API_KEY=$key" > .env
mkdir -p secrets/tls
cd secrets
for file in ca.key tls/tls.key; do
  [ -e $file ] || openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out $file
done
[ -e tls/ca.crt ] || openssl req -x509 -key ca.key -subj "/CN=Concordance authority $(date +%F)" -days 3650 \
  -addext keyUsage=critical,keyCertSign -out tls/ca.crt
openssl req -x509 -key tls/tls.key -CA tls/ca.crt -CAkey ca.key -subj /CN=Concordance -days 90 \
  -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=serverAuth -addext "subjectAltName=$names" -out new.crt
# The containers mount tls/ as another user. On this machine, secrets/ keeps other users out.
chmod -R a+rX tls new.crt
mv new.crt tls/tls.crt
