# shellcheck shell=bash disable=SC2154 # server.sh sources this file, and sets the variables
# ./paysaga restore. The file "restoring" marks databases that are not loaded completely, which the next restore replaces.
# "catching-up" marks loaded ones, with which it continues.

# Runs "restore" of the Java command line, and asks for the passphrase unless this server has the right one.
open_backup() {
    local code=0
    # For the command line of 0.4.0, which is installed until an upgrade succeeds.
    run_options+=(--env "PAYSAGA_MIGRATIONS=$(printf '%s\n' "$home"/{.,saga-starter}/*/src/main/resources/db/*/V*.sql | sed 's|.*/||')")
    if [ -s "$state/secrets/backup.password" ]; then
        cli restore "$@" < /dev/null || code=$?
        [ "$code" -eq 3 ] || return "$code"
    fi
    printf 'The backup passphrase: ' >&2
    read -rs PAYSAGA_PASSPHRASE || true
    say ""
    [ -n "$PAYSAGA_PASSPHRASE" ] || fail "A backup cannot be opened without the passphrase that install has shown."
    export PAYSAGA_PASSPHRASE
    run_options+=(--env PAYSAGA_PASSPHRASE)
    cli restore "$@" < /dev/null || return 1
}

load_backup() {
    local databases=({order,inventory,account,notification,console}-db) name adopted=yes
    [ -e "$state/restoring" ] || ! has_data || fail "This server has data, and a restore never replaces data." \
        "To give it up, run ./paysaga backup if that still works, then ./paysaga restore --check, then ./paysaga down --volumes."
    [ ! -e "$settings" ] || adopted=
    require_builder
    prepare_state
    chmod 600 "$state/backup.env"
    build_images
    install_images
    open_backup "$@" || fail "Nothing was restored."
    if [ -n "$adopted" ]; then
        # New backups go to the folder in which this one was found, not to that of the old server.
        sed -i '/^ *PAYSAGA_BACKUP_FOLDER *=/d' "$settings"
        [ -z "${PAYSAGA_BACKUP_FOLDER:-}" ] || echo "PAYSAGA_BACKUP_FOLDER='$PAYSAGA_BACKUP_FOLDER'" >> "$settings"
        own "$settings"
    fi

    touch "$state/restoring"
    rm -f "$state/installing" "$state/upgrading"
    compose down >&2 < /dev/null
    for name in "${databases[@]}" kafka registry; do
        docker volume rm --force "${project}_$name" > /dev/null
    done
    say "Loading the databases."
    { start_only "${databases[@]}" kafka registry && cli restore --step load < /dev/null; } ||
        fail "The restore has not finished. Repair the cause, and run ./paysaga restore again."
    mv "$state/restoring" "$state/catching-up"
}

restore() {
    local services
    require_docker
    if [[ " $* " =~ \ (-h|--help|--list|--check)\  ]]; then
        prepare_state
        docker image inspect "$project/cli:installed" > /dev/null 2>&1 || { require_builder; build_images; install_images; }
        if [[ " $* " =~ \ (-h|--help)\  ]]; then cli restore --help; else open_backup "$@"; fi
        return
    fi
    [[ $# -le 1 && ${1:-} != -* ]] || usage_error "restore takes the ID of a backup, --list or --check."
    if [ -e "$state/catching-up" ] && [ ! -e "$state/restoring" ] && has_data; then
        say "Continuing the interrupted restore. To restore another backup, run ./paysaga down --volumes first."
    else
        load_backup "$@"
    fi

    say "Publishing the events again, and asking the provider. The server stays closed to the public meanwhile."
    # The console would report the events that are still in flight as differences.
    mapfile -t services < <(compose config --services | grep -vxE 'prepare|console|caddy|backup')
    { start_only "${services[@]}" && cli restore --step catch_up < /dev/null; } ||
        fail "The data is restored, but not all services have started. See ./paysaga status, then run ./paysaga restore again."
    start
    say "Paysaga is running at $(public_url). Sign in, and work through the work orders: see docs/restore.md."
}
