#!/bin/sh
# Runs SeaweedFS in the working folder, and creates the bucket "diminuendo". With the argument "check", tests whether that is ready.
set -eu
# Docker may pass the proxy of its machine on.
unset http_proxy https_proxy HTTP_PROXY HTTPS_PROXY

has_bucket() {
  wget -q -O /dev/null http://127.0.0.1:8888/buckets/diminuendo/
}

answers() {
  wget -q -O /dev/null http://127.0.0.1:8333/healthz
}

if [ "${1:-}" = check ]; then
  answers && has_bucket
  exit
fi

# SeaweedFS syncs nothing that arrives through S3, not even with its option -fsync. The file system does, and new files inherit that.
find . \( -type d -o -type f \) -exec chattr +S {} + ||
  echo "This volume does not support synchronous writes (chattr +S). A power cut may lose the last writes." >&2

(
  until answers; do sleep 1; done
  until has_bucket; do
    weed shell -master=127.0.0.1:9333 <<END || true
s3.bucket.create -name diminuendo
END
    sleep 1
  done
) &

# By default it adds seven volumes at once, for which a small disk has no room.
export WEED_MASTER_VOLUME_GROWTH_COPY_1=1
# Master, volume server and filer ask for no key, so they listen on loopback.
exec weed -logtostderr server -dir=. -ip=127.0.0.1 -master.peers=none -master.telemetry=false -master.volumeSizeLimitMB=1024 \
  -volume.max=0 -volume.preStopSeconds=0 -filer.localSocket=filer.sock \
  -s3 -s3.ip.bind=0.0.0.0 -s3.port.iceberg=0 -s3.localSocket=s3.sock
