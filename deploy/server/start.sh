# shellcheck shell=bash disable=SC2154,SC2034 # server.sh sources this file, and sets the variables
# Starts the containers of the installed release, explains a failure, and goes back to the last good settings.

SERVERS=({order,inventory,account,notification,console}-db kafka registry)
SERVICES=(order inventory account notification console)

# Caddy refuses all requests while it has this file: see upgrade.sh. It is in a volume, so that a reboot does not open the shop.
CLOSED=/certificates/closed

# The container that did not become ready, if one is known.
culprit=

# await_ready NAME...: fails when a container has crashed twice more, or after 15 minutes. One that is unhealthy at first gets one more probe.
await_ready() {
    local name crashes condition health waiting=("$@")
    local -A id before deadline
    for name; do id[$name]=$(compose ps --all --quiet "$name" < /dev/null); done
    while true; do
        set -- "${waiting[@]}"
        waiting=()
        for name; do
            culprit=$name
            read -r crashes condition health < <(docker inspect \
                --format '{{.RestartCount}} {{.State.Status}} {{if .State.Health}}{{.State.Health.Status}}{{end}}' "${id[$name]}") || return $?
            [ "$condition ${health:-healthy}" != "running healthy" ] || continue
            if [ -z "${before[$name]:-}" ]; then
                before[$name]=$crashes
                deadline[$name]=$((SECONDS + 900))
                [ "$condition $health" != "running unhealthy" ] || deadline[$name]=$((SECONDS + 80))
            fi
            [[ $crashes -lt $((${before[$name]} + 2)) && $condition != exited && $SECONDS -lt ${deadline[$name]} ]] || return 1
            waiting+=("$name")
        done
        [ ${#waiting[@]} -gt 0 ] || break
        sleep 3
    done
    culprit=
}

# start_only [NAME...]
start_only() {
    compose up --detach --wait --wait-timeout 900 --no-build "$@" >&2 < /dev/null && return 0
    culprit=$(containers | awk -F '\t' '!found && ($2 == "restarting" || $3 ~ /unhealthy/ || $1 == "prepare" && $3 ~ /^Exited \([1-9]/) { print $1; found = 1 }')
    return 1
}

# Unlike Compose, this tolerates one crash, and knows which service has failed.
# With --no-deps, Compose 2.26 to 2.29 would replace the containers again at the next "up" (docker/compose#12069).
start_services() { compose up --detach --no-build "$@" >&2 < /dev/null && await_ready "$@"; }

open_shop() {
    compose exec -T caddy rm -f $CLOSED > /dev/null 2>&1 < /dev/null && return 0
    say "Caddy is not running. See ./paysaga logs caddy, then run: ./paysaga up"
    return 1
}

# Exits 3 for a repository that would not survive. The command line of an earlier release lacks the option, and exits 2.
check_backups() {
    local output code=0
    output=$(cli backup --check-settings 2>&1 < /dev/null) || code=$?
    [[ $code != [02] ]] || return 0
    say "$output"
    return $code
}

# As Spring reads it.
is_live() { grep -qixE 'true|on|yes|1' <<< "$(setting ACCOUNT_CARDS_LIVE)"; }

# Fails unless the repository is on another machine, and can be written.
check_live_backups() { ! has_archive || archive_cli backup --check-live >&2 < /dev/null; }

require_live_backups_after_restore() {
    [ ! -e "$state/catching-up" ] || ! is_live || check_live_backups ||
        fail "The data is restored, but a server with live keys needs backups on another machine." \
            "Correct $state/backup.env, and run ./paysaga restore again."
}

# Finds what needs no start to be noticed. It runs in a subshell, because its callees exit.
check_settings() (
    prepare_state && compose --profile cli config --quiet < /dev/null || exit $?
    check_backups || [ $? -eq 3 ] || exit 1
    ! is_live || settings=$(good_settings) is_live || check_live_backups
)

# The services do not start until the container "backup" has compared the databases with the archive. This shows why it cannot.
start_archive() {
    has_archive || return 0
    start_only backup || return $?
    archive_cli backup --compare >&2 < /dev/null && return 0
    # They wait for the comparison, or show what the databases lack.
    compose up --detach --no-build "${SERVICES[@]}" > /dev/null 2>&1 < /dev/null || true
    return 1
}

# A failed upgrade leaves these slots behind. Without an archive nothing advances them, and each database would keep a gigabyte of log.
release_logs() {
    local name
    for name in "${SERVICES[@]}"; do
        compose exec -T "$name-db" psql -U postgres -c "select pg_drop_replication_slot(slot_name) from pg_replication_slots
            where slot_name = 'paysaga_archive'" > /dev/null 2>&1 < /dev/null || true
    done
}

# Docker probes once a minute, and Compose gives up at once on a container that has recovered since.
await_next_probes() {
    local names
    mapfile -t names < <(containers | awk -F '\t' '$2 == "running" && $3 ~ /unhealthy/ { print $1 }')
    [ ${#names[@]} -eq 0 ] || await_ready "${names[@]}" || culprit=
}

# Caddy and the backups also run if a service does not.
start_all() {
    await_next_probes
    start_only caddy "${SERVERS[@]}" && start_archive && start_services "${SERVICES[@]}" && start_only --remove-orphans && return 0
    compose up --detach --no-build --no-deps caddy backup > /dev/null 2>&1 < /dev/null || true
    open_shop 2> /dev/null
    return 1
}

# Prints the last failed migration, the last root cause, and Spring Boot's explanation of a wrong setting, or else the last lines.
cause_in_log() {
    awk '
        { line = "  " substr($0, 1, 400) "\n"; tail[NR % 5] = line }
        /Migration of schema .* failed/ { migration = line; sub(/.*Migration of/, "  Migration of", migration) }
        /^Caused by: / { cause = line }
        /^Action:/ { explains = 0 }
        explains && NF { explanation = explanation line }
        /^Description:/ { explains = 1; explanation = "" }
        END {
            printf "%s%s%s", migration, cause, explanation
            if (cause explanation == "") for (i = 1; i <= 5; i++) printf "%s", tail[(NR + i) % 5]
        }'
}

# report_failure upgrade|start. The containers' logs end with the containers.
report_failure() {
    local log=$state/failed-$1.log
    (umask 077 && compose logs --no-color --tail 2000 2>&1 < /dev/null | sed 's/\x1b\[2K//' > "$log") || true
    own "$log" || true
    if [ -n "$culprit" ]; then
        say "" "The $1 failed: $culprit did not become ready. From its log:"
        docker logs --tail 2000 "$(compose ps --all --quiet "$culprit" < /dev/null)" 2>&1 | cause_in_log >&2 || true
    else
        say "" "The $1 failed: see the message above."
    fi
    say "The logs of all containers are in $log."
}

settings_undone=

# Makes server.env the settings of this command, once it has passed the checks or is undone.
use_edited_settings() {
    settings=$edited
    [ ! -e "$edited" ] || cmp -s "$edited" "$(good_settings)" || check_settings || { undo_settings && settings_undone=yes; } ||
        fail "Correct $edited, then run: ./paysaga up"
}

# or_undo_settings COMMAND...: if it fails with changed settings, repeats it with the last good ones.
or_undo_settings() {
    "$@" && return 0
    report_failure start
    undo_settings || return $?
    settings_undone=yes
    say "Starting with the previous settings again."
    "$@" || { report_failure start && false; }
}

# Its callers test the result, which turns off errexit.
start() {
    require_images
    prepare_state || return $?
    in_work_volume chown -Rf "$(owner)" /work || true
    rm -f "$state/catching-up"
    or_undo_settings start_all && open_shop || return $?
    has_archive || release_logs
    export_local_ca
    remember_settings || return $?
    forget_previous_images
}

up() {
    require_installation
    if [ -e "$upgrading" ]; then
        say "An upgrade was interrupted."
        go_back
    else
        # If the connection is lost, it must still go back.
        trap '' PIPE
        trap 'exec > /dev/null 2>&1' HUP
        use_edited_settings
        require_live_backups_after_restore
        start || fail "Not all containers have started. If one hangs, run: ./paysaga restart NAME" "When you have repaired the cause, run: ./paysaga up"
    fi
    [ -z "$settings_undone" ] || fail "Paysaga is running at $(public_url) with its previous settings. Make your changes again, corrected, and run: ./paysaga up"
    check_backups || fail "Paysaga is running at $(public_url), but makes no backups."
    say "Paysaga is running at $(public_url)"
}
