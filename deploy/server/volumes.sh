# shellcheck shell=bash disable=SC2154 # server.sh sources this file, and sets the variables
# What is in Docker's volumes, and ./paysaga down.

database_image() { sed -n '/^ *image: postgres:/ { s/.*image: //p; q; }' "$(compose_folder)/docker-compose.yml"; }

# "docker compose run" creates all volumes, so only their content tells. One that cannot be read counts as data.
has_data() {
    local volume data=/var/lib/postgresql/data
    for volume in $(docker volume ls --quiet --filter "name=^${project}_.*-db\$"); do
        docker run --rm --network none --volume "$volume:$data:ro" --entrypoint test "$(database_image)" ! -e $data/PG_VERSION >&2 || return 0
    done
    return 1
}

# Further options of "docker run" for the next function.
work_options=()

# in_work_volume PROGRAM ARGUMENT...: runs it as root, with the command line's volume at /work, if that volume exists.
in_work_volume() {
    local volume
    volume=$(docker volume ls --quiet --filter "name=^${project}_work\$") || return $?
    [ -z "$volume" ] || docker run --rm --network none --user 0:0 --security-opt label=disable --volume "$volume:/work" "${work_options[@]}" \
        --entrypoint "$1" "$(database_image)" "${@:2}" < /dev/null
}

rescued=

# Stops the container "backup", and moves repositories out of the volumes.
rescue_backups() {
    local id volume volumes work_options=(--volume "$(backup_folder):/backups" --tmpfs /searched)
    private_folder "$(backup_folder)" || return $?
    compose stop backup >&2 < /dev/null && id=$(compose ps --all --quiet backup < /dev/null) || return $?
    [ -z "$id" ] || work_options+=(--volumes-from "$id")
    # An owner's Compose file can add volumes. One with options is a mount, whose content Docker does not delete.
    volumes=$(docker volume ls --quiet --filter "label=com.docker.compose.project=$project" --filter driver=local |
        xargs -r docker volume inspect --format '{{if not .Options}}{{.Name}}{{end}}') || return $?
    for volume in $volumes; do
        [[ $volume =~ (-db|_kafka|_work)$ ]] || work_options+=(--volume "$volume:/searched/$volume")
    done
    rescued=$(in_work_volume bash -c "$(< "$home/deploy/server/rescue-backups.sh")" rescue /backups /work /tmp /searched)
}

report_rescued_backups() {
    local folder
    for folder in $rescued; do
        say "" "Backups were stored inside a Docker volume, and are now in $(backup_folder)/${folder##*/}." \
            "Check RESTIC_REPOSITORY in $state/backup.env. To restore these backups, set it to $folder first." \
            "./paysaga restore --list then shows their dates. New backups go there until you change it again."
    done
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
    lock
    if ! rescue_backups && [ -n "$volumes" ]; then
        fail "Could not make sure that the volumes hold no backups, so nothing was deleted. To continue the backups, run: ./paysaga up"
    fi
    compose --profile cli down --remove-orphans $volumes >&2 < /dev/null
    report_rescued_backups
    if [ -n "$volumes" ]; then
        rm -f "$state/catching-up"
        say "Deleted the data. The settings, secrets and backups in $state are kept. To load the latest backup, run: ./paysaga restore"
    else
        say "Paysaga is stopped. To start it, run: ./paysaga up"
    fi
}
