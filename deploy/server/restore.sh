# shellcheck shell=bash disable=SC2154 # server.sh sources this file, and sets the variables
# ./paysaga restore. The file "restoring" marks databases that are not loaded completely, which the next restore replaces.
# "catching-up" marks loaded ones, with which it continues.

# Runs "restore" of the Java command line, and asks for the passphrase unless this server has the right one.
open_backup() {
    local code=0
    # For the command line of 0.4.0, which is installed until an upgrade succeeds.
    run_options+=(--env "PAYSAGA_MIGRATIONS=$(printf '%s\n' "$home"/{.,saga-starter}/*/src/main/resources/db/*/V*.sql | sed 's|.*/||')")
    if [ -s "$state/secrets/backup.password" ]; then
        archive_cli restore "$@" < /dev/null || code=$?
        [ "$code" -eq 3 ] || return "$code"
    fi
    printf 'The backup passphrase: ' >&2
    read -rs PAYSAGA_PASSPHRASE || true
    say ""
    [ -n "$PAYSAGA_PASSPHRASE" ] || fail "A backup cannot be opened without the passphrase that install has shown."
    export PAYSAGA_PASSPHRASE
    run_options+=(--env PAYSAGA_PASSPHRASE)
    archive_cli restore "$@" < /dev/null || return 1
}

rebuild=

build_release() {
    require_builder
    build_images
    rm -rf "$upgrading"
    install_release
}

replay_archive() { ! has_archive || PAYSAGA_DATABASES=rw archive_cli restore --step replay < /dev/null; }

load_backup() {
    local name adopted=yes
    [ -e "$state/restoring" ] || ! has_data || fail "This server has data, and a restore never replaces data." \
        "To give it up, run ./paysaga backup if that still works, then ./paysaga restore --check, then ./paysaga down --volumes." \
        "To start Paysaga with it, run: ./paysaga up"
    [ ! -e "$edited" ] || adopted=
    if [ -e "$upgrading" ] && has_images; then reinstall_previous_release; fi
    settings=$edited
    # The checkout may be a release whose upgrade has failed.
    if [ -n "$rebuild" ] || ! has_started || ! has_images; then build_release; fi
    use_edited_settings
    prepare_state
    chmod 600 "$state/backup.env"
    open_backup "$@" || fail "Nothing was restored. If the backup needs a newer release, check that out, and run: ./paysaga restore --build"
    if [ -n "$adopted" ]; then
        # New backups go to the folder in which this one was found, not to that of the old server.
        sed -i '/^ *PAYSAGA_BACKUP_FOLDER *=/d' "$settings"
        [ -z "${PAYSAGA_BACKUP_FOLDER:-}" ] || echo "PAYSAGA_BACKUP_FOLDER='$PAYSAGA_BACKUP_FOLDER'" >> "$settings"
        own "$settings"
    fi

    touch "$state/restoring"
    rm -f "$state/installing"
    compose down >&2 < /dev/null
    for name in "${SERVERS[@]}"; do
        docker volume rm --force "${project}_$name" > /dev/null
    done
    say "Loading the databases."
    { replay_archive && or_undo_settings start_only "${SERVERS[@]}" && archive_cli restore --step load < /dev/null; } ||
        fail "The restore has not finished. Repair the cause, and run ./paysaga restore again."
    mv "$state/restoring" "$state/catching-up"
}

# The console would report the events that are still in flight as differences.
start_without_console() {
    local services
    mapfile -t services < <(compose config --services | grep -vxE 'prepare|console|caddy|backup')
    start_only "${SERVERS[@]}" && start_archive && start_services order inventory account notification && start_only "${services[@]}"
}

restore() {
    local argument
    require_docker
    private_folder "$state"
    for argument; do
        shift
        if [ "$argument" = --build ]; then rebuild=yes; else set -- "$@" "$argument"; fi
    done
    if [[ " $* " =~ \ (-h|--help|--list|--check)\  ]]; then
        settings=$edited
        prepare_state
        # With data, only install may replace missing images.
        has_images || has_data || { lock && build_release; } || exit
        has_files || ! has_data || require_files
        if [[ " $* " =~ \ (-h|--help)\  ]]; then cli restore --help; else open_backup "$@"; fi
        return $?
    fi
    local id='( [^- ][^ ]*)?' time='( --time[ =][0-9][0-9TZUC:.+ -]*)?'
    [[ ${*:+ $*} =~ ^$id$time$id$ ]] || usage_error "restore takes [--build] [ID] [--time TIME], --list or --check."
    lock
    if [ -e "$state/catching-up" ] && [ ! -e "$state/restoring" ] && has_data; then
        say "Continuing the interrupted restore. To restore another backup, run ./paysaga down --volumes first."
        use_edited_settings
    else
        load_backup "$@"
    fi

    say "Publishing the events again, and asking the provider. The server stays closed to the public meanwhile."
    { or_undo_settings start_without_console && cli restore --step catch_up < /dev/null; } ||
        fail "The data is restored, but not all services have started. Repair the cause, and run ./paysaga restore again." \
            "If this release cannot start, check out one that works, and run: ./paysaga upgrade"
    require_live_backups_after_restore
    # The restored data begins a new archive, which must have a point before the first order.
    ! has_archive || archive_cli backup >&2 < /dev/null || say "The restored server has no backup yet. See: ./paysaga doctor"
    start || fail "The data is restored, but not all containers have started. Repair the cause, and run: ./paysaga up" \
        "If this release cannot start, check out one that works, and run: ./paysaga upgrade"
    say "Paysaga is running at $(public_url). Access and spending stay suspended until you have reviewed them: ./paysaga confirm"
}
