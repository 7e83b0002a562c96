# shellcheck shell=bash disable=SC2154,SC2034 # server.sh sources this file, and sets the variables
# ./paysaga upgrade, and the way back. release.sh describes its folders.

replace_services() { compose up --detach --no-build --force-recreate "$@" >&2 < /dev/null && await_ready "$@"; }

# The shop stays closed, so a release that is given up has accepted nothing. account-service starts last: its new events
# then reach only services that know them, and there are none if it fails.
replace_containers() {
    rescue_backups &&
        start_only caddy &&
        compose exec -T caddy touch "$CLOSED" < /dev/null &&
        start_only "${SERVERS[@]}" &&
        start_archive &&
        replace_services inventory notification order console &&
        replace_services account &&
        start_only --remove-orphans
}

# It touches no data: a release runs with the migrations of a later one. The disk may be full, and the terminal gone.
go_back() {
    local output
    trap '' HUP INT TERM PIPE
    say "Starting the previous release again. This takes a few minutes."
    undo_settings || true
    settings=$edited
    files=$(good_release) compose stop "${SERVICES[@]}" > /dev/null 2>&1 < /dev/null || true
    [ ! -e "$upgrading" ] || reinstall_previous_release
    output=$(start 2>&1) && return 0
    say "$(tail -n 12 <<< "$output")"
    fail "The previous release has not started either. When you have repaired the cause, run: ./paysaga up"
}

give_up() {
    go_back
    report_rescued_backups
    fail "Nothing was upgraded: the previous release is running at $(public_url), with all its data." \
        "Fix the cause or pull a corrected release, then run ./paysaga upgrade again."
}

upgrade() {
    require_installation
    require_builder
    [ ! -e "$upgrading" ] || go_back
    say "Backing up with the installed release."
    archive_cli backup >&2 < /dev/null || fail "The backup failed, so nothing was upgraded. If Paysaga is stopped, start it with: ./paysaga up"
    keep_previous_images
    settings=$edited
    prepare_state
    build_images
    files=$home PAYSAGA_IMAGE_TAG=next check_backups || fail "Nothing was upgraded. Correct that setting, and run ./paysaga upgrade again."

    say "Starting the new release. The shop is closed meanwhile."
    rm -rf "$last_start.old"
    trap '' PIPE
    trap give_up INT TERM
    # The terminal is gone.
    trap 'exec > /dev/null 2>&1; give_up' HUP
    mv -T "$last_start" "$upgrading"
    if ! { install_release && replace_containers && remember_settings; }; then
        report_failure upgrade
        give_up
    fi
    trap '' HUP INT TERM
    mv -T "$upgrading" "$last_start.old"
    open_shop
    rm -rf "$last_start.old" "$state/catching-up"
    forget_previous_images
    docker image prune --force --filter "label=com.docker.compose.project=$project" > /dev/null || true
    say "Upgraded. Check the installation with: ./paysaga doctor"
    report_rescued_backups
}
