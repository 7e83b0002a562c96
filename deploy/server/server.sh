#!/usr/bin/env bash
# ./paysaga on a server: controls the containers, and runs every other command in one. Needs only bash and Docker.
# Messages go to standard error, so that scripts can read a command's output.
# Each return has a status: inside a trap, a bare one gives that of the interrupted command.
set -euo pipefail

home=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
state=${PAYSAGA_STATE:-$home/.paysaga}
[[ $state = /* ]] || state=$PWD/$state
last_start=$state/last-start
upgrading=$state/upgrading
# The owner's file, and the one that this command reads. Only commands that start containers read the former.
edited=$state/server.env
settings=$edited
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

compose_folder() {
    if [ -z "$files" ] && [ -e "$last_start/docker-compose.yml" ]; then echo "$last_start"; else echo "${files:-$home}"; fi
}

# Prints the owner's further Compose files.
own_files() {
    local file further
    IFS=: read -r -a further <<< "$(setting PAYSAGA_COMPOSE_FILES)"
    for file in "${further[@]}"; do
        if [[ $file = /* ]]; then printf '%s\n' "$file"; else printf '%s\n' "$home/$file"; fi
    done
}

compose() {
    local name local_name='' file options folder
    folder=$(compose_folder)
    options=(--file "$folder/docker-compose.yml" --file "$folder/deploy/server/docker-compose.server.yml")
    name=$(domain) || exit $?
    [[ $name != *.localhost ]] || local_name=$name
    ! is_tuned "$folder" || options+=(--file "$folder/deploy/server/docker-compose.tuned.yml")
    while IFS= read -r file; do options+=(--file "$file"); done < <(own_files)
    # The progress of a second start would bury the cause of the first one's failure.
    [ -z "$settings_undone" ] || options+=(--progress quiet)
    [ ! -e "$settings" ] || options+=(--env-file "$settings")
    COMPOSE_PROJECT_NAME=$project PAYSAGA_STATE=$state PAYSAGA_OWNER=$(owner) PAYSAGA_DOMAIN=$name PAYSAGA_LOCAL_DOMAIN=$local_name \
        PAYSAGA_PUBLIC_URL=$(public_url) PAYSAGA_FILES=$folder PAYSAGA_CADDYFILE_CHECKSUM=$(cksum < "$folder/deploy/server/Caddyfile") \
        PAYSAGA_SETTINGS=$settings docker compose --project-directory "$home" "${options[@]}" "$@"
}

# Further options of "docker compose run" for the function cli.
run_options=()

# A terminal would mix the messages into the output, so only a command that may ask a question gets one.
no_terminal=(-T)

# Runs a command of the Java command line. It never builds or starts anything else.
cli() {
    require_images
    compose run --rm --no-deps "${no_terminal[@]}" "${run_options[@]}" cli "$@"
}

# Whether the release has an archive. Until an upgrade succeeds, these scripts also control releases that only make dumps.
has_archive() { grep -qs /gate "$(compose_folder)/deploy/server/docker-compose.server.yml"; }

# Like cli, for "backup" and "restore", which need the databases' files.
archive_cli() {
    local container=backup
    has_archive || container=cli
    require_images
    compose run --rm --no-deps -T "${run_options[@]}" $container "$@"
}

# Gives a new file or folder to the checkout's owner, as whom the command line runs.
own() { [ "$EUID" -ne 0 ] || chown "$(owner)" "$@"; }

backup_folder() { setting PAYSAGA_BACKUP_FOLDER "$state/backups"; }

private_folder() { [ -d "$1" ] || { (umask 077 && mkdir -p "$1") && own "$1"; }; }

prepare_state() {
    local backups
    backups=$(backup_folder)
    [[ $backups = /* ]] || fail "PAYSAGA_BACKUP_FOLDER must be an absolute path, but is $backups."
    private_folder "$state" && private_folder "$state/secrets" && private_folder "$backups" || return $?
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
    done < <(compose exec -T account env 2> /dev/null < /dev/null | grep -E '^(ACCOUNT_STRIPE_API_BASE=|ACCOUNT_CARDS_LIVE=|SAGA_OPS_APPROVALLIMITS_)')
    cli doctor "$@"
}

refuse_while_restoring() {
    [ ! -e "$state/restoring" ] || fail "A restore has not finished, so the data is incomplete. Run ./paysaga restore again."
}

lock() {
    exec 9< "$state"
    flock --nonblock 9 || fail "Another command is starting or stopping Paysaga. Wait until it has ended."
}

# require_installation [unfinished]
require_installation() {
    refuse_while_restoring
    [ -e "$edited" ] || fail "There is no server installation in $state. Create one with: ./paysaga install"
    [[ ! -e $state/installing || ${1:-} = unfinished ]] || fail "The installation has not finished. Run ./paysaga install again."
    lock
    require_docker
    has_data || fail "Docker has no data of $project. Run ./paysaga restore, or ./paysaga install to start with empty databases."
    require_files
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
    refuse_while_restoring
    [ $code -eq 0 ] || has_data || fail "Docker has no data of $project. To load the latest backup, run: ./paysaga restore"
    [ ! -e "$state/catching-up" ] || fail "A restore has not finished. If it is no longer running, run ./paysaga restore again."
    [ ! -e "$upgrading" ] || fail "An upgrade has closed the shop. If it is no longer running, go back with: ./paysaga up"
    [ $code -eq 0 ] || fail "Not all containers are up. To start them, or see why they fail, run: ./paysaga up"
    compose exec -T caddy test ! -e $CLOSED < /dev/null || fail "The shop is still closed after an upgrade. To open it, run: ./paysaga up"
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

# query SERVICE SQL: prints nothing if it fails.
query() { compose exec -T "$1-db" psql -U postgres -Atc "$2" "paysaga_$1" 2> /dev/null < /dev/null; }

# Waits for running comparisons first: they may find such events, and a stop would interrupt them.
has_lost_events() {
    local name tries=0
    for name in "${SERVICES[@]}"; do
        while [ "$(query "$name" 'select compared_for is not distinct from database_run() from recovery_fence')" = f ] && ((tries++ < 30)); do sleep 1; done
    done
    for name in "${SERVICES[@]}"; do
        [ -z "$(query "$name" 'select 1 from lost_events limit 1')" ] || return 0
    done
    return 1
}

# Lost events must leave Kafka while no service runs. The owner may not be able to write their file to the current folder.
accept_loss() {
    local file stopped='' code=0
    # A repeated installation cannot finish until the loss is accepted.
    require_installation unfinished
    if [[ ! " $* " =~ \ (-h|--help)\  ]] && has_lost_events; then
        stopped=yes
        say "Stopping the services meanwhile. If this command is interrupted, run: ./paysaga up"
        compose stop "${SERVICES[@]}" >&2 < /dev/null
    fi
    run_options+=(--workdir /state)
    cli accept-loss "$@" || code=$?
    for file in "$state"/lost-events-*; do
        [ ! -e "$file" ] || [ "$PWD" -ef "$state" ] || mv "$file" . || say "The file is in $state."
    done
    [ -z "$stopped" ] || start_services "${SERVICES[@]}" || fail "Not all services have started. Run: ./paysaga up"
    return $code
}

main() {
    local command=${1:---help}
    shift || true
    if [[ $command =~ ^(install|upgrade|up|down|status|logs|restart)$ && " $* " =~ \ (-h|--help)\  ]]; then
        command=--help
    fi
    [[ ! $command =~ ^(upgrade|up|status)$ || $# -eq 0 ]] || usage_error "On a server, $command takes no arguments."
    [ ! -e "$settings" ] || [ -r "$settings" ] || fail "Cannot read $settings. Run this command as its owner, or with sudo."
    adopt_release_0_4_0
    [ "$command" = install ] || settings=$(good_settings)
    [[ ! $command =~ ^(accept-loss|confirm)$ || ! -t 0 || ! -t 1 ]] || no_terminal=()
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
        accept-loss) accept_loss "$@" ;;
        backup)
            [[ " $* " =~ \ (-h|--help)\  ]] || { refuse_while_restoring && require_files; }
            archive_cli backup "$@"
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
# shellcheck source=deploy/server/release.sh
. "$home/deploy/server/release.sh"
# shellcheck source=deploy/server/start.sh
. "$home/deploy/server/start.sh"
# shellcheck source=deploy/server/volumes.sh
. "$home/deploy/server/volumes.sh"
# shellcheck source=deploy/server/upgrade.sh
. "$home/deploy/server/upgrade.sh"

main "$@"
