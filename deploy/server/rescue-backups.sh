#!/usr/bin/env bash
# rescue-backups.sh TARGET FOLDER...: moves the restic repositories in the folders to TARGET, and prints their new paths.
# Releases up to 0.5.0 accepted a repository in a Docker volume. Their command line may still be installed, so this is a script.
set -euo pipefail

target=$1
shift
shopt -s lastpipe
find "$@" -ignore_readdir_race -type d -name keys -printf '%h\0' | mapfile -d '' found

for repository in "${found[@]}"; do
    [[ -f $repository/config && -d $repository/snapshots ]] || continue
    cd "$repository"
    # A repository can share its folder with other files.
    parts=(config keys snapshots index data)
    needed=$(($(du --total --summarize --block-size=1M "${parts[@]}" | tail -n 1 | cut -f 1) + 1024))
    if [ "$(df --block-size=1M --output=avail "$target" | tail -n 1)" -lt $needed ]; then
        echo "Moving the backups in $repository needs $needed MiB of free disk space." >&2
        exit 1
    fi
    rm -rf "$target/rescuing"
    mkdir -m 700 "$target/rescuing" "$target/rescuing/locks"
    cp -R "${parts[@]}" "$target/rescuing/"
    chown -Rf --reference="$target" "$target/rescuing" || true
    number=1
    while [ -e "$target/rescued-$number" ]; do number=$((number + 1)); done
    mv -T "$target/rescuing" "$target/rescued-$number"
    sync --file-system "$target"
    rm -r "${parts[@]}"
    echo "$target/rescued-$number"
done
