# Build it from the root of the repository: docker build -f deploy/Dockerfile -t diminuendo .

FROM node:26-bookworm-slim AS build
WORKDIR /source
COPY . .
RUN npm ci
# Compiles the gateway and the console to dist/.
RUN npm run build
# Keep only the packages that the gateway runs with, in the versions of the lock file. Of the optional ones, it needs those for the vector search
# and for terminals.
RUN mv node_modules/sqlite-vec-linux-* node_modules/@lydell/node-pty-linux-* . \
  && npm ci --omit=dev --omit=optional --workspaces=false --ignore-scripts \
  && mv sqlite-vec-linux-* node_modules \
  && mv node-pty-linux-* node_modules/@lydell \
  && find node_modules -type f \( -name '*.map' -o -name '*.d.ts' -o -name '*.d.mts' -o -name '*.d.cts' \) -delete

FROM node:26-bookworm-slim
# tini reaps the processes that agents leave behind. git clones repositories into workspaces. bubblewrap starts sandboxes.
# The other packages are tools that agents expect. docs/operate/image.md shows how to add more.
RUN apt-get update \
  && apt-get install -y --no-install-recommends bubblewrap ca-certificates git tini \
    curl g++ git-lfs jq make openssh-client patch procps ripgrep unzip \
    python-is-python3 python3 python3-dev python3-pip python3-venv \
  && rm -rf /var/lib/apt/lists/* \
  && install -d -o node -g node -m 0700 /data /files \
  && ln -s /opt/diminuendo/clients/cli/diminuendo.js /usr/local/bin/diminuendo
WORKDIR /opt/diminuendo
COPY --from=build /source/node_modules node_modules
COPY --from=build /source/package.json /source/LICENSE ./
COPY --from=build /source/clients/cli/diminuendo.js clients/cli/
COPY --from=build /source/scripts/start.sh scripts/
COPY --from=build /source/dist dist

# The user node, as a number, so that Kubernetes can verify that it is not root.
USER 1000:1000
WORKDIR /data
# Agents inherit LANG, but not LC_ALL. Debian's C library contains this locale.
ENV NODE_ENV=production DATA_DIR=/data LANG=C.UTF-8
EXPOSE 8080
HEALTHCHECK --interval=5s --timeout=5s --start-period=60s \
  CMD ["node", "-e", "fetch(`http://127.0.0.1:${process.env.PORT || 8080}/ready`).then(({ ok }) => process.exit(ok ? 0 : 1))"]
ENTRYPOINT ["tini", "--"]
# The script sets what saves memory in a gateway. As variables of the image, these would replace the settings of Concordance.
CMD ["sh", "/opt/diminuendo/scripts/start.sh", "/usr/local/bin/diminuendo", "start"]
