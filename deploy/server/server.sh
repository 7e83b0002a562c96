#!/usr/bin/env bash
# ./paysaga on a server: controls the containers, and runs every other command in one. Needs only bash and Docker.
# Messages go to standard error, so that scripts can read a command's output.
set -euo pipefail

home=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
state=${PAYSAGA_STATE:-$home/.paysaga}
[[ $state = /* ]] || state=$PWD/$state
settings=$state/server.env
last_start=$state/last-start
# Differs from the demo's, so that "docker compose" without ./paysaga never touches the server's containers or volumes.
project=${COMPOSE_PROJECT_NAME:-paysaga-server}

say() { printf '%s\n' "$@" >&2 || true; }

fail() {
    printf 'paysaga: %s\n' "$@" >&2
    exit 1
}

usage_error() {
    say "paysaga: $1" "See: ./paysaga --help"
    exit 2
}

# ask QUESTION [DEFAULT]: prints the response, which is the default if it is empty or the input has ended.
ask() {
    local response=
    printf '%s%s ' "$1" "${2:+ [$2]}" >&2
    read -r response || say ""
    response=${response%$'\r'}
    printf '%s\n' "${response:-${2:-}}"
}

# setting NAME [DEFAULT]: from the environment or else from server.env, as Compose reads it.
setting() {
    local value=${!1:-}
    if [ -z "$value" ] && [ -e "$settings" ]; then
        value=$(sed -n "s/^ *$1 *= *//p" "$settings" | tail -n 1 | sed -e 's/[[:space:]]#.*//' -e 's/[[:space:]]*$//' -e "s/^[\"']\(.*\)[\"']$/\1/")
    fi
    printf '%s\n' "${value:-${2:-}}"
}

# Prints a domain as people type or paste it, such as "https://Pay.Example.com/", in its plain form.
plain_domain() {
    local LC_ALL=C text
    read -r text <<< "${1,,}"
    text=${text#http://}
    text=${text#https://}
    text=${text%/}
    text=${text%.}
    [[ $text =~ ^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+[a-z][a-z0-9-]*[a-z0-9]$ ]] || fail \
        "'$1' is not a domain name such as pay.example.com." \
        "It cannot be an IP address or have a port or path. Write an international name in its xn-- form."
    printf '%s\n' "$text"
}

# A restore runs containers before it has the settings.
domain() { plain_domain "$(setting PAYSAGA_DOMAIN unknown.localhost)"; }

public_url() {
    local port
    port=:$(setting PAYSAGA_HTTPS_PORT 443)
    printf 'https://%s%s\n' "$(domain)" "${port%:443}"
}

owner() { stat -c %u:%g "$home/deploy/containers"; }

# A caller can set this to the folder whose Compose files it needs.
files=

# PAYSAGA_COMPOSE_FILES names further Compose files, separated by colons.
compose() {
    local name local_name='' file further options folder=$home
    [ ! -e "$state/went-back" ] || folder=$last_start
    folder=${files:-$folder}
    options=(--file "$folder/docker-compose.yml" --file "$folder/deploy/server/docker-compose.server.yml")
    name=$(domain) || exit
    [[ $name != *.localhost ]] || local_name=$name
    IFS=: read -r -a further <<< "$(setting PAYSAGA_COMPOSE_FILES)"
    for file in "${further[@]}"; do
        [[ $file = /* ]] || file=$home/$file
        options+=(--file "$file")
    done
    [ ! -e "$settings" ] || options+=(--env-file "$settings")
    COMPOSE_PROJECT_NAME=$project PAYSAGA_STATE=$state PAYSAGA_OWNER=$(owner) PAYSAGA_DOMAIN=$name PAYSAGA_LOCAL_DOMAIN=$local_name \
        PAYSAGA_PUBLIC_URL=$(public_url) PAYSAGA_FILES=$folder PAYSAGA_CADDYFILE_CHECKSUM=$(cksum < "$folder/deploy/server/Caddyfile") \
        docker compose --project-directory "$home" "${options[@]}" "$@"
}

# Further options of "docker compose run" for the function cli.
run_options=()

# Runs a command of the Java command line. It never builds or starts anything else.
cli() {
    require_images
    compose run --rm --no-deps -T "${run_options[@]}" cli "$@"
}

# "docker compose run" creates all volumes, so only their content tells. One that cannot be read counts as data.
has_data() {
    local volume data=/var/lib/postgresql/data image
    image=$(sed -n '/^ *image: postgres:/ { s/.*image: //p; q; }' "$home/docker-compose.yml")
    for volume in $(docker volume ls --quiet --filter "name=^${project}_.*-db\$"); do
        docker run --rm --network none --volume "$volume:$data:ro" --entrypoint test "$image" ! -e $data/PG_VERSION >&2 || return 0
    done
    return 1
}

# Gives a new file or folder to the checkout's owner, as whom the command line runs.
own() { [ "$EUID" -ne 0 ] || chown "$(owner)" "$@"; }

prepare_state() {
    local folder backups
    backups=$(setting PAYSAGA_BACKUP_FOLDER "$state/backups")
    [[ $backups = /* ]] || fail "PAYSAGA_BACKUP_FOLDER must be an absolute path, but is $backups."
    for folder in "$state" "$state/secrets" "$backups"; do
        [ -d "$folder" ] || { (umask 077 && mkdir -p "$folder") && own "$folder"; }
    done
    own "$state"
    if [ ! -e "$state/backup.env" ]; then
        install -m 600 "$home/deploy/server/backup.env" "$state/backup.env"
        own "$state/backup.env"
    fi
}

# Lets clients trust a domain under .localhost, for which Caddy is its own certificate authority.
export_local_ca() {
    local certificate
    [[ $(domain) = *.localhost ]] || return 0
    certificate=$(compose exec -T caddy cat /certificates/caddy/pki/authorities/local/root.crt 2> /dev/null < /dev/null) || return 0
    printf '%s\n' "$certificate" > "$state/local-ca.crt"
    own "$state/local-ca.crt"
}

# start_only [NAME...]
start_only() { compose up --detach --wait --wait-timeout 900 --no-build "$@" >&2 < /dev/null; }

# Caddy refuses all requests while it has this file: see upgrade.sh. It is in a volume, so that a reboot does not open the shop.
CLOSED=/certificates/closed

open_shop() {
    compose exec -T caddy rm -f $CLOSED > /dev/null 2>&1 < /dev/null ||
        fail "Caddy is not running. See ./paysaga logs caddy, then run: ./paysaga up"
}

start() {
    require_images
    prepare_state
    rm -f "$state/catching-up"
    if ! start_only --remove-orphans; then
        # Compose gives up at the first failure, whatever it has yet to start.
        compose up --detach --no-build --no-deps caddy backup > /dev/null 2>&1 < /dev/null || true
        (open_shop) 2> /dev/null || true
        fail "Not all containers have started. See ./paysaga status and ./paysaga logs NAME, then repeat this command."
    fi
    open_shop
    export_local_ca
    remember_start
}

# One line per container: service, state, status and ports, separated by tabs.
containers() {
    docker ps --all --filter "label=com.docker.compose.project=$project" --filter label=com.docker.compose.oneoff=False \
        --format '{{.Label "com.docker.compose.service"}}\t{{.State}}\t{{.Status}}\t{{.Ports}}' | sort
}

listening_sockets() { grep -hE '^ *[0-9]+: [^ ]+ [^ ]+ 0A ' /proc/net/tcp /proc/net/tcp6 2> /dev/null || true; }

doctor() {
    local variable
    export_local_ca
    run_options+=(--env "PAYSAGA_HOST_SOCKETS=$(listening_sockets)" --env "PAYSAGA_CONTAINERS=$(containers)")
    # The settings that account-service runs with; server.env may have changed since.
    while read -r variable; do
        run_options+=(--env "$variable")
    done < <(compose exec -T account env 2> /dev/null < /dev/null | grep -E '^(ACCOUNT_STRIPE_API_BASE=|SAGA_OPS_APPROVALLIMITS_)')
    cli doctor "$@"
}

refuse_while_restoring() {
    [ ! -e "$state/restoring" ] || fail "A restore has not finished, so the data is incomplete. Run ./paysaga restore again."
}

require_installation() {
    refuse_while_restoring
    [ -e "$settings" ] || fail "There is no server installation in $state. Create one with: ./paysaga install"
    [ ! -e "$state/installing" ] || fail "The installation has not finished. Run ./paysaga install again."
    exec 9< "$state"
    flock --nonblock 9 || fail "Another up, upgrade or restart is running. Wait until it has ended."
    require_docker
    has_data || fail "Docker has no data of $project. Run ./paysaga restore, or ./paysaga install to start with empty databases."
}

up() {
    require_installation
    if [ -e "$state/upgrading" ]; then
        say "An upgrade was interrupted."
        go_back
    else
        start
    fi
    say "Paysaga is running at $(public_url)"
}

down() {
    local volumes='' confirmed=''
    while [ $# -gt 0 ]; do
        case $1 in
            --volumes) volumes=--volumes ;;
            --domain=*) confirmed=${1#*=} ;;
            --domain) confirmed=${2:-} && shift ;;
            *) usage_error "down does not take $1." ;;
        esac
        shift || true
    done
    if [ -n "$volumes" ]; then
        [ -n "$confirmed" ] || confirmed=$(ask "This deletes all orders, accounts and operators of $(domain). To confirm, type the domain:")
        [ "$(plain_domain "$confirmed" 2> /dev/null)" = "$(domain)" ] || fail "That is not $(domain). Nothing was stopped or deleted."
    fi
    compose --profile cli down --remove-orphans $volumes >&2 < /dev/null
    [ -z "$volumes" ] || rm -f "$state/catching-up" "$state/upgrading"
    [ -z "$volumes" ] || say "Deleted the data. The settings, secrets and backups in $state are kept."
}

# Exits 1 unless every container is up.
status() {
    local rows service condition text _ code=0
    rows=$(containers)
    for service in $(compose config --services | grep -vx prepare | sort); do
        IFS=$'\t' read -r _ condition text _ <<< "$(grep "^$service"$'\t' <<< "$rows" || true)"
        printf '%-16s %s\n' "$service" "${text:-Stopped}"
        [[ $condition = running && ! $text =~ unhealthy|starting ]] || code=1
    done
    [ ! -e "$state/upgrading" ] || fail "An upgrade has closed the shop. If it is no longer running, go back with: ./paysaga up"
    return $code
}

restart() {
    local name names=() known
    require_installation
    known=$(compose config --services | grep -vx prepare | sort)
    for name; do
        [ "$name" != --gracefully ] || continue
        grep -qxF -- "$name" <<< "$known" || usage_error "There is no container $name. Choose from: ${known//$'\n'/ }"
        names+=("$name")
    done
    [ ${#names[@]} -gt 0 ] || usage_error "Name a container: ${known//$'\n'/ }"
    require_images
    compose restart --no-deps "${names[@]}" >&2
    compose up --detach --wait --no-build --no-recreate --no-deps "${names[@]}" >&2
}

# Runs a user's command. The current folder, and the folder of each path outside it, appear under /host in the container.
run_command() {
    local argument option path folder arguments=()
    local -A folders=(["$(pwd -P)"]=1)
    for argument; do
        option=
        [[ $argument != --*=* ]] || option=${argument%%=*}=
        path=${argument#"$option"}
        if [[ $path =~ ^(/|\.\./) && $path != /dev/* ]] && folder=$(cd "$(dirname "$path")" 2> /dev/null && pwd -P); then
            folders[$folder]=1
            argument=$option/host${folder%/}/${path##*/}
        fi
        arguments+=("$argument")
    done
    for folder in "${!folders[@]}"; do
        [[ $folder != *:* ]] || fail "Docker cannot share $folder, because its name has a colon. Use another folder."
        run_options+=(--volume "$folder:/host${folder%/}")
    done
    run_options+=(--workdir "/host$(pwd -P)")
    [ -z "${PAYSAGA_DEBUG:-}" ] || run_options+=(--env PAYSAGA_DEBUG)
    cli "${arguments[@]}"
}

main() {
    local command=${1:---help}
    shift || true
    if [[ $command =~ ^(install|upgrade|up|down|status|logs|restart)$ && " $* " =~ \ (-h|--help)\  ]]; then
        command=--help
    fi
    [[ ! $command =~ ^(upgrade|up|status)$ || $# -eq 0 ]] || usage_error "On a server, $command takes no arguments."
    [ ! -e "$settings" ] || [ -r "$settings" ] || fail "Cannot read $settings. Run this command as its owner, or with sudo."
    case $command in
        -h | --help | help) cat "$home/deploy/server/help.txt" ;;
        install)
            # shellcheck source=deploy/server/install.sh
            . "$home/deploy/server/install.sh"
            install_server "$@"
            ;;
        restore)
            # shellcheck source=deploy/server/restore.sh
            . "$home/deploy/server/restore.sh"
            restore "$@"
            ;;
        up | upgrade | down | status | restart) "$command" "$@" ;;
        logs) compose logs "$@" ;;
        doctor) doctor "$@" ;;
        backup)
            [ $# -gt 0 ] || refuse_while_restoring
            cli backup "$@"
            ;;
        demo | traffic | bench | publish | sandbox) fail "$command does not run on a server: it would put test data among real payments." ;;
        chaos | kill | failover | lag) fail "$command does not run on a server: it causes failures on purpose." ;;
        hooks) fail "hooks does not run on a server, which sends webhooks only to public addresses." ;;
        start) fail "On a server, start the stopped containers with: ./paysaga up" ;;
        console) fail "On a server, sign in with a passkey at $(public_url). For a first link, see: ./paysaga operators invite --help" ;;
        *) run_command "$command" "$@" ;;
    esac
}

# shellcheck source=deploy/server/images.sh
. "$home/deploy/server/images.sh"
# shellcheck source=deploy/server/upgrade.sh
. "$home/deploy/server/upgrade.sh"

main "$@"
