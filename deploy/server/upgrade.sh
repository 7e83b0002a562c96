# shellcheck shell=bash disable=SC2154 # server.sh sources this file, and sets the variables
# ./paysaga upgrade, and the way back. In the state folder:
#
#   last-start/   the Compose files, deploy/ and server.env with which all containers last started
#   upgrading     marks an upgrade that has begun to replace containers; the next up or upgrade goes back
#   went-back     makes all commands use last-start/ in place of the checkout, until the next upgrade

# The last release that kept no last-start/.
RELEASE_0_4_0=26f92f2c1d7e59abc78a50bacc773b9284d558ec

# Makes last-start.new/ the new last-start/. Its Compose files mount its own scripts.
keep_copy() {
    local copy=$last_start.new
    # shellcheck disable=SC2016 # for Compose
    sed -i -E 's#- \./(deploy|local-stack)/#- ${PAYSAGA_FILES}/deploy/#' "$copy"/{docker-compose,deploy/server/docker-compose.server}.yml
    cp -p "$settings" "$copy/"
    own -R "$copy"
    rm -rf "$last_start.old"
    [ ! -e "$last_start" ] || mv "$last_start" "$last_start.old"
    mv "$copy" "$last_start"
    rm -rf "$last_start.old"
}

remember_start() {
    if [ -e "$last_start/server.env" ] && [ "$(settings=$last_start/server.env domain)" != "$(domain)" ]; then
        touch "$state/domain-changed"
        say "The domain has changed. Passkeys and the provider's callbacks do not follow it: run ./paysaga doctor"
    fi
    if [ -e "$state/went-back" ]; then
        cp -p "$settings" "$last_start/"
    else
        rm -rf "$last_start.new" && mkdir "$last_start.new"
        cp -R "$home/docker-compose.yml" "$home/deploy" "$last_start.new/"
        keep_copy
    fi
    docker image ls --format '{{.Repository}}:{{.Tag}}' "$project/previous" | xargs -r docker image rm > /dev/null 2>&1 || true
}

# Takes the files of 0.4.0 from git's history. Without that, the checkout's files start its images, too.
remember_release_0_4_0() {
    local copy=$last_start.new
    rm -rf "$copy" && mkdir "$copy"
    if git -C "$home" -c safe.directory="$home" archive $RELEASE_0_4_0 docker-compose{,.server}.yml local-stack/{server,containers} 2> /dev/null |
        tar -x -C "$copy" 2> /dev/null; then
        mv "$copy/local-stack" "$copy/deploy"
        mv "$copy/docker-compose.server.yml" "$copy/deploy/server/"
        keep_copy
    else
        remember_start
    fi
}

# Prints each image of the last start, and a second tag for it. That tag keeps it when a build or a pull takes the first.
previous_images() {
    local image
    for image in $(files=$last_start compose --profile cli config --images | sort -u); do
        printf '%s %s\n' "$image" "$project/previous:$(cksum <<< "$image" | tr -d ' ')"
    done
}

# await_ready NAME...: fails when a service has crashed twice, or after 15 minutes.
await_ready() {
    local name id crashes health deadline=$((SECONDS + 900))
    for name; do
        culprit=$name
        id=$(compose ps --all --quiet "$name" < /dev/null)
        while true; do
            read -r crashes health < <(docker inspect --format '{{.RestartCount}} {{.State.Health.Status}}' "$id") || return
            [ "$health" != healthy ] || break
            [ "$crashes" -lt 2 ] && [ $SECONDS -lt $deadline ] || return
            sleep 2
        done
    done
    culprit=
}

replace_services() { compose up --detach --no-build --no-deps --force-recreate "$@" >&2 < /dev/null && await_ready "$@"; }

# The shop stays closed, so a release that is given up has accepted nothing. account-service starts last: its new events
# then reach only services that know them, and there are none if it fails.
replace_containers() {
    compose stop backup >&2 < /dev/null &&
        start_only caddy &&
        compose exec -T caddy touch $CLOSED < /dev/null &&
        start_only {order,inventory,account,notification,console}-db kafka registry &&
        replace_services inventory notification order console &&
        replace_services account &&
        start_only --remove-orphans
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

# The containers' logs end with the containers.
report_failure() {
    local log=$state/failed-upgrade.log
    (umask 077 && compose logs --no-color --tail 2000 2>&1 < /dev/null | sed 's/\x1b\[2K//' > "$log") || true
    own "$log" || true
    if [ -n "$culprit" ]; then
        say "" "The upgrade failed: $culprit did not become ready. From its log:"
        docker logs --tail 2000 "$(compose ps --all --quiet "$culprit" < /dev/null)" 2>&1 | cause_in_log >&2 || true
    else
        say "" "The upgrade failed: see Docker's message above."
    fi
    say "The logs of all containers are in $log."
}

# It touches no data: a release runs with the migrations of a later one. The disk may be full, and the terminal gone.
go_back() {
    local image kept output
    trap '' HUP INT TERM PIPE
    say "Starting the previous release again. This takes a few minutes."
    compose stop order inventory account notification console > /dev/null 2>&1 < /dev/null || true
    while read -r image kept; do
        docker tag "$kept" "$image" 2> /dev/null || true
    done < <(previous_images)
    if ! cmp -s "$settings" "$last_start/server.env" && cp -p "$last_start/server.env" "$settings.new" && cp -p "$settings" "$settings.failed"; then
        mv "$settings.new" "$settings"
        say "Your changes to server.env are undone. The changed file is $settings.failed."
    fi
    mv "$state/upgrading" "$state/went-back"
    output=$(start 2>&1) && return
    say "$(tail -n 5 <<< "$output")"
    fail "The previous release has not started either. When you have repaired the cause, run: ./paysaga up"
}

give_up() {
    go_back
    fail "Nothing was upgraded: the previous release is running at $(public_url), with all its data." \
        "Fix the cause or pull a corrected release, then run ./paysaga upgrade again."
}

upgrade() {
    local image kept culprit=
    require_installation
    require_builder
    [ ! -e "$state/upgrading" ] || go_back
    say "Backing up with the installed release."
    cli backup >&2 < /dev/null || fail "The backup failed, so nothing was upgraded. If Paysaga is stopped, start it with: ./paysaga up"
    [ -e "$last_start" ] || remember_release_0_4_0
    while read -r image kept; do
        # After a failed build, the first tag may have moved already.
        [ -n "$(docker image ls --quiet "$kept")" ] || docker tag "$image" "$kept" 2> /dev/null || true
    done < <(previous_images)
    build_images

    say "Starting the new release. The shop is closed meanwhile."
    touch "$state/upgrading"
    trap '' PIPE
    trap give_up INT TERM
    # The terminal is gone.
    trap 'exec > /dev/null 2>&1; give_up' HUP
    if ! { install_images && replace_containers; }; then
        report_failure
        give_up
    fi
    trap '' HUP INT TERM
    remember_start
    rm "$state/upgrading"
    open_shop
    docker image prune --force --filter "label=com.docker.compose.project=$project" > /dev/null || true
    say "Upgraded. Check the installation with: ./paysaga doctor"
}
