#!/usr/bin/env bash
# Starts PostgreSQL by the image's own entrypoint. That takes any folder with a PG_VERSION for a whole cluster, also one whose
# initialisation was interrupted; such a folder is emptied first. It is recognised by what initdb makes last, the database
# "postgres" (object id 5), and by the absence of any database or tablespace of a user (object ids from 16384 on).
set -euo pipefail

data=${PGDATA:-/var/lib/postgresql/data}

is_interrupted() {
    [ -e "$data/PG_VERSION" ] || return 1
    [ ! -s "$data/global/pg_control" ] || [ ! -s "$data/base/5/PG_VERSION" ] || return 1
    [ -z "$(find "$data/base" "$data/pg_tblspc" -mindepth 1 -maxdepth 1 -name '[1-9]????*' -print -quit 2> /dev/null)" ]
}

if is_interrupted; then
    echo "The first start was interrupted while the database was initialised: starting again from nothing."
    find "$data" -mindepth 1 -delete
fi

exec docker-entrypoint.sh "$@"
