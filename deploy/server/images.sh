# shellcheck shell=bash disable=SC2154 # server.sh sources this file, and sets the variables
# Builds the images of a server. They get the tag "next", and the tag "installed" only when all of them exist.

# at_least VERSION LEAST
at_least() { [ "$(printf '%s\n' "${1#v}" "$2" | sort -V | head -n 1)" = "$2" ]; }

DOCKER_HELP="See https://docs.docker.com/engine/install/"

require_docker() {
    local version
    command -v docker > /dev/null || fail "Docker is not installed. $DOCKER_HELP"
    version=$(docker version --format '{{.Server.Version}}') ||
        fail "Cannot reach Docker. Start it, and run this command as root or as a member of the group docker."
    at_least "$version" 25 || fail "Docker Engine is $version, and Paysaga needs 25 or newer. $DOCKER_HELP"
    version=$(docker compose version --short 2> /dev/null) || fail "Docker's Compose plugin is not installed. $DOCKER_HELP"
    at_least "$version" 2.24.4 || fail "Docker Compose is $version, and Paysaga needs 2.24.4 or newer. $DOCKER_HELP"
}

host_mebibytes() { echo $(($(docker info --format '{{.MemTotal}}') / 1024 / 1024)); }

# What would otherwise fail only during the build, or after it.
require_builder() {
    local version cpu free root
    root=$(docker info --format '{{.DockerRootDir}}')
    [[ $root != /var/snap/* ]] || fail "This Docker is a snap, which cannot start containers with no-new-privileges. $DOCKER_HELP"
    read -r _ version _ < <(docker buildx version 2> /dev/null) || fail "Docker's Buildx plugin is not installed. $DOCKER_HELP"
    ! at_least "$(docker compose version --short)" 2.40 || at_least "$version" 0.17 ||
        fail "Docker Buildx is $version, and this Docker Compose needs 0.17 or newer. $DOCKER_HELP"
    # A build that filled the disk would stop the running shop.
    free=$(df --block-size=1M --output=avail "$root" 2> /dev/null | tail -n 1) || free=
    [ "${free:-3072}" -ge 3072 ] || fail "Docker's disk has only $((free)) MiB free, and a build needs 3 GiB. See: docker system df"
    cpu=$(lscpu 2> /dev/null) || return 0
    [[ $cpu != *x86_64* || $cpu = *avx2* ]] || fail "This CPU lacks AVX2, which the schema registry needs." \
        "For a virtual machine, choose the CPU type 'host' or 'x86-64-v3'."
}

has_images() {
    local name images=()
    for name in cli order inventory account notification console; do
        images+=("$project/$name:installed")
    done
    docker image inspect "${images[@]}" > /dev/null 2>&1
}

# Compose would build a missing image from the checkout, which may be newer than the data.
require_images() {
    has_images && return 0
    require_docker
    fail "The images of $project are missing. Check out the release that was running, and run: ./paysaga install"
}

# The images of the checkout's containers.
next_images() { files=$home PAYSAGA_IMAGE_TAG=next compose --profile cli config --images | sort -u; }

build_images() {
    local image
    say "Building the images. This takes a few minutes."
    # These tags get security updates.
    if [ "$(setting PAYSAGA_PULL)" != no ]; then
        while read -r image; do
            docker pull --quiet "$image" > /dev/null < /dev/null || say "Could not update $image. Using the local one, if there is one."
        done < <({ sed -n 's/^ARG [A-Z]*=//p' "$home/Dockerfile" && next_images | grep -v ':next$'; } | sort -u)
    fi
    files=$home PAYSAGA_IMAGE_TAG=next compose --profile cli build >&2 < /dev/null || fail "The build failed: see above. No container was changed."
}

install_images() {
    local image
    for image in $(next_images | grep ':next$'); do
        docker tag "$image" "${image%:next}:installed" || return $?
        docker image rm "$image" > /dev/null
    done
}
