# shellcheck shell=bash disable=SC2154 # server.sh sources this file, and sets the variables
# The installed release: the images with the tag "installed", and two folders in the state folder.
#
#   last-start/   its Compose files and deploy/. Once it has started, also the server.env of its last successful start
#   upgrading/    the previous last-start/, until an upgrade has succeeded or gone back. 0.5.0 wrote an empty file

# The last release that kept no last-start/.
RELEASE_0_4_0=26f92f2c1d7e59abc78a50bacc773b9284d558ec

has_started() { [ -e "$last_start/server.env" ]; }

has_files() { [[ -e $last_start/docker-compose.yml || -e $upgrading ]]; }

# The checkout's files may not fit the images. Without its marker, an earlier release's install would refuse.
require_files() {
    has_files || ! has_images || fail "The files in $last_start are missing. Check out the release that was running, and run: ./paysaga install" \
        "If that release is older than 0.9.0, first run: touch $state/installing"
}

# install_files FOLDER: makes it last-start/. Its Compose files then mount its own scripts.
install_files() {
    # shellcheck disable=SC2016 # for Compose
    sed -i -E 's#- \./(deploy|local-stack)/#- ${PAYSAGA_FILES}/deploy/#' "$1"/{docker-compose,deploy/server/docker-compose.server}.yml &&
        own -R "$1" && rm -rf "$last_start" "$state/went-back" && mv -T "$1" "$last_start"
}

copy_checkout() { rm -rf "$1" && mkdir "$1" && cp -R "$home/docker-compose.yml" "$home/deploy" "$1/"; }

# is_tuned FOLDER: whether that release uses the optimizing compiler. An owner's own memory limits may be too low for it.
is_tuned() {
    local file choice
    [ -e "$1/deploy/server/docker-compose.tuned.yml" ] || return 1
    choice=$(setting PAYSAGA_TUNED)
    case ${choice,,} in
        yes | true) return 0 ;;
        no | false) return 1 ;;
        ?*) fail "PAYSAGA_TUNED must be yes or no, but is $choice." ;;
    esac
    while IFS= read -r file; do
        ! grep -qsE 'mem_limit|memory' "$file" || return 1
    done < <(own_files)
    [ -e "$1/large-host" ]
}

# Installs the checkout, once build_images has succeeded.
install_release() {
    local copy=$last_start.new
    copy_checkout "$copy" || return $?
    [ "$(host_mebibytes)" -lt 7300 ] || touch "$copy/large-host"
    ! is_tuned "$copy" || say 'Using the optimizing compiler, which needs more memory. See "Memory and speed" in docs/operate/server.md.'
    install_images && install_files "$copy"
}

# Takes the files of 0.4.0 from git's history. Without that, the checkout's files start its images, too.
adopt_release_0_4_0() {
    local copy=$last_start.new
    [[ -e $edited && ! -e $state/installing && ! -e $state/restoring ]] && ! has_files && has_images || return 0
    if [ -e "$state/catching-up" ]; then
        # A restore has built the images from the checkout, and they have never started.
        copy_checkout "$copy" && install_files "$copy"
        return $?
    fi
    # Images since 0.6.0 start with a script, and have lost their files. With those of 0.4.0, they would run without the archive, and expose Kafka.
    [ "$(docker image inspect --format '{{index .Config.Entrypoint 0}}' "$project/order:installed")" = java ] || return 0
    rm -rf "$copy" && mkdir "$copy"
    if git -C "$home" -c safe.directory="$home" archive $RELEASE_0_4_0 docker-compose{,.server}.yml local-stack/{server,containers} 2> /dev/null |
        tar -x -C "$copy" 2> /dev/null; then
        mv "$copy/local-stack" "$copy/deploy"
        mv "$copy/docker-compose.server.yml" "$copy/deploy/server/"
    else
        copy_checkout "$copy"
    fi
    cp -p "$edited" "$copy/"
    install_files "$copy"
}

# Prints each image of the installed release, and a second tag for it. That tag keeps it when a build or a pull takes the first.
previous_images() {
    local image
    for image in $(settings=$(good_settings) compose --profile cli config --images | sort -u); do
        printf '%s %s\n' "$image" "$project/previous:$(cksum <<< "$image" | tr -d ' ')"
    done
}

keep_previous_images() {
    local image kept
    while read -r image kept; do
        if [[ $image = *:installed ]]; then
            docker tag "$image" "$kept"
        else
            # After a failed build, a pull may have moved the first tag already.
            [ -n "$(docker image ls --quiet "$kept")" ] || docker tag "$image" "$kept" 2> /dev/null || true
        fi
    done < <(previous_images)
}

forget_previous_images() {
    docker image ls --format '{{.Repository}}:{{.Tag}}' "$project/previous" | xargs -r docker image rm > /dev/null 2>&1 || true
}

# Undoes an upgrade's change of images and files. It can be repeated after an interruption, and needs no disk space.
reinstall_previous_release() {
    local image kept
    while read -r image kept; do
        docker tag "$kept" "$image" 2> /dev/null || [[ $image != *:installed ]] ||
            fail "Docker could not tag $kept as $image. Check Docker and its disk, then run: ./paysaga up"
    done < <(files=$(good_release) previous_images)
    if [ -d "$upgrading" ]; then rm -rf "$last_start" && mv -T "$upgrading" "$last_start"; else rm "$upgrading"; fi
}

good_release() { if [ -d "$upgrading" ]; then echo "$upgrading"; else echo "$last_start"; fi; }

# Prints the file with the last settings that started, or else the only ones.
good_settings() {
    local file
    file=$(good_release)/server.env
    if [ -e "$file" ]; then echo "$file"; else echo "$edited"; fi
}

remember_settings() {
    local good
    good=$(good_settings)
    ! cmp -s "$edited" "$last_start/server.env" || return 0
    if [ "$(settings=$good domain)" != "$(domain)" ]; then
        touch "$state/domain-changed"
        say "The domain has changed. Passkeys and the provider's callbacks do not follow it: run ./paysaga doctor"
    fi
    cp -p "$edited" "$last_start/server.env.new" && mv "$last_start/server.env"{.new,}
}

# Fails if server.env has no changes. The disk may be full.
undo_settings() {
    local good
    good=$(good_settings)
    ! cmp -s "$edited" "$good" && cp -p "$good" "$edited.new" && cp -p "$edited" "$edited.failed" && mv "$edited.new" "$edited" &&
        say "Your changes to server.env are undone. The changed file is $edited.failed."
}
