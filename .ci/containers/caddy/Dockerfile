# Stand-in for the official caddy image - for tests only.
# conda-forge's Caddy, with the real image's paths, its wget, and its capability on the binary.
FROM standin/base
COPY --from=bin caddy /usr/bin/caddy
RUN apt-get update -qq \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends wget libcap2-bin >/dev/null \
 && rm -rf /var/lib/apt/lists/* \
 && setcap cap_net_bind_service=+ep /usr/bin/caddy \
 && mkdir -p /config/caddy /data/caddy /srv
ENV XDG_CONFIG_HOME=/config XDG_DATA_HOME=/data
LABEL offline-standin="caddy (conda-forge package on a Debian base)"
WORKDIR /srv
CMD ["caddy", "run", "--config", "/etc/caddy/Caddyfile", "--adapter", "caddyfile"]
