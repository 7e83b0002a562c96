# shellcheck shell=bash disable=SC2154 # prepare.sh sources this file, and sets the variables
# Completes the folder of secrets. All clones of the repository share the volumes, which may have the last copy of a key.

# Each key file, and its copy in a volume.
declare -A KEY_COPIES=(
    [jwt-private.pem]=/give/console-key/private.pem
    [provider-keys]=/give/account/provider-keys
    [webhook-keys]=/give/notification/webhook-keys
)

# store NAME COMMAND...: its output becomes that secret.
store() {
    "${@:2}" > "$secrets/$1.new"
    mv "$secrets/$1.new" "$secrets/$1"
}

# Prints the keys of a file, one per line and the newest first, without the white space that an editor may have changed.
keys_in() {
    [ -e "$1" ] || return 0
    if [[ $1 = *.pem ]]; then tr -d '[:space:]' < "$1"; else sed -E 's/\s+/ /g; s/^ | $//g; /^$/d' "$1"; fi
}

# has_all FILE < keys
has_all() { ! grep -qvxFf <(keys_in "$1"); }

# Prints whose key file to use: "folder" or "volume". Prints nothing if each has a key that the other one needs.
# A rotation adds a key at the top, and later removes the old one. A restore brings the keys of the data that it loads.
source_of() {
    local own=$secrets/$1 copy=${KEY_COPIES[$1]}
    if has_all "$own" <<< "$(keys_in "$copy" | sed -n 1p)" || [ -z "$(keys_in "$copy")" ]; then
        echo folder
    elif [ -z "$(keys_in "$own")" ]; then
        echo volume
    elif [ -e /state/restoring ]; then
        echo folder
    elif has_all "$copy" <<< "$(keys_in "$own")"; then
        echo volume
    fi
}

refuse_other_keys() {
    local name differing=() keep="rename the folder .paysaga" delete="docker compose down --volumes"
    for name in jwt-private.pem provider-keys webhook-keys; do
        [ -n "$(source_of $name)" ] || differing+=("$name")
    done
    [ ${#differing[@]} -gt 0 ] || return 0
    [ -z "${PAYSAGA_DOMAIN:-}" ] || keep="move those files out of that folder" delete="./paysaga down --volumes"
    echo "The keys in .paysaga/secrets (${differing[*]}) differ from those in Docker's volumes:" \
        "to continue with the volumes' keys and data, $keep; to delete that data and start again, run: $delete" >&2
    exit 1
}

new_key() {
    case $1 in
        *.pem) openssl genpkey -quiet -algorithm RSA -pkeyopt rsa_keygen_bits:2048 ;;
        *) echo "1 $(openssl rand -base64 32)" ;;
    esac
}

new_password() { openssl rand -base64 24 | tr '+/' '-_' | tr -d '\n'; }

complete_keys() {
    local name copy public
    for name in "${!KEY_COPIES[@]}"; do
        copy=${KEY_COPIES[$name]}
        if [ "$(source_of "$name")" = volume ]; then
            store "$name" cat "$copy"
        elif [ -z "$(keys_in "$secrets/$name")" ]; then
            store "$name" new_key "$name"
        elif [ -n "$(keys_in "$copy")" ] && ! has_all "$secrets/$name" <<< "$(keys_in "$copy")"; then
            store "$name.replaced-$EPOCHREALTIME" cat "$copy"
        fi
    done
    public=$(openssl pkey -in "$secrets/jwt-private.pem" -pubout)
    [ "$public" = "$(cat "$secrets/jwt-public.pem" 2> /dev/null)" ] || store jwt-public.pem echo "$public"
}

# password ROLE COPY: prints it. The folder's wins, because a database takes any password.
password() {
    if [ ! -s "$secrets/$1.password" ]; then
        if [ -s "$2" ]; then store "$1.password" cat "$2"; else store "$1.password" new_password; fi
    fi
    cat "$secrets/$1.password"
}
