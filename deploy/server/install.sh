# shellcheck shell=bash disable=SC2154 # server.sh sources this file, and sets the variables
# ./paysaga install. The file "installing" marks an installation that has not finished, which the same command completes.

# Prints a limit such as "EUR=1000", "1000.00 eur" or "EUR 1000" as a line of server.env.
limit_setting() {
    local LC_ALL=C text=${1^^} currency amount
    if [[ $text =~ ^\ *([A-Z]{3})[\ =]*([0-9]+(\.[0-9][0-9]?)?)\ *$ ]]; then
        currency=${BASH_REMATCH[1]} amount=${BASH_REMATCH[2]}
    elif [[ $text =~ ^\ *([0-9]+(\.[0-9][0-9]?)?)\ *([A-Z]{3})\ *$ ]]; then
        currency=${BASH_REMATCH[3]} amount=${BASH_REMATCH[1]}
    else
        fail "'$1' is not an approval limit. Write a currency and an amount without thousands separators, such as EUR=1000.00."
    fi
    # The services refuse an amount without a decimal point.
    [[ $amount = *.* ]] || amount=$amount.0
    printf 'SAGA_OPS_APPROVALLIMITS_%s=%s\n' "$currency" "$amount"
}

# replace_settings FILE PATTERN [LINE...]: replaces the settings whose names match.
replace_settings() {
    sed -i "/^$2=/d" "$1"
    [ $# -lt 3 ] || printf '%s\n' "${@:3}" >> "$1"
}

require_room() {
    local megabytes port
    megabytes=$(host_mebibytes)
    [ "$megabytes" -ge 3700 ] || fail "This server has $megabytes MiB of memory, and Paysaga needs 4 GB."
    [ "$megabytes" -ge 5500 ] || say "This server has $megabytes MiB of memory. Add 2 GB of swap: an upgrade builds while Paysaga runs."
    [[ ! $(containers) =~ caddy.running ]] || return 0
    for port in "$(setting PAYSAGA_HTTP_PORT 80)" "$(setting PAYSAGA_HTTPS_PORT 443)"; do
        [[ $port =~ ^[1-9][0-9]{0,4}$ ]] || fail "$port is not a port: check PAYSAGA_HTTP_PORT and PAYSAGA_HTTPS_PORT."
        [[ $(listening_sockets) != *":$(printf %04X "$port") "* ]] ||
            fail "Another program listens on port $port, which Paysaga needs. Find it with: ss -ltnp 'sport = :$port'"
    done
}

# The demo signs every visitor in, so its signing key and its data must not become a server's.
refuse_other_data() {
    if [ -e "$settings" ]; then
        if [ ! -e "$state/installing" ] && has_data && has_images && has_files; then
            fail "Paysaga is already installed for $(domain)." \
                "To change a setting, edit $settings and run ./paysaga up. For a new release, run ./paysaga upgrade."
        fi
    elif [ -e "$state/secrets/jwt-private.pem" ] || [ -e "$state/data" ]; then
        fail "$state has the secrets of a demo, which a server must not use." \
            "Stop the demo with 'docker compose down --volumes' or './paysaga down', delete that folder, and repeat this command."
    elif has_data; then
        fail "Docker already has volumes of $project, from a demo or from an installation in another folder." \
            "Use that folder, or delete the volumes: docker volume ls --filter name=${project}_"
    fi
}

install_server() {
    local name='' live='' limits=() no_limits='' was_live='' response variable certificate draft=$settings.new
    while [ $# -gt 0 ]; do
        case $1 in
            --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" && continue ;;
            --domain | --approval-limit) [ $# -gt 1 ] || usage_error "$1 needs a value." ;;&
            --domain) name=$(plain_domain "$2") && shift || exit ;;
            --approval-limit) limits+=("$(limit_setting "$2")") && shift || exit ;;
            --no-approval-limits) no_limits=yes ;;
            --live) live+=true ;;
            --test-mode) live+=false ;;
            *) usage_error "install does not take $1." ;;
        esac
        shift
    done
    [ -z "$no_limits" ] || [ ${#limits[@]} -eq 0 ] || usage_error "Give either --approval-limit or --no-approval-limits."
    [[ $live =~ ^(true|false|)$ ]] || usage_error "Give either --test-mode or --live."
    refuse_while_restoring
    require_docker
    require_builder
    refuse_other_data
    require_room

    if [ ! -e "$settings" ]; then
        [ -n "$name" ] || name=$(plain_domain "$(ask "The domain that points to this server, such as pay.example.com:")") || exit
        if [ -z "$no_limits" ] && [ ${#limits[@]} -eq 0 ]; then
            response="EUR 1000.00"
            [ ! -t 0 ] || response=$(ask "How much may an operator move per day without a second person? Type 'none' if you work alone." "$response")
            if [ "${response,,}" = none ]; then no_limits=yes; else limits=("$(limit_setting "$response")") || exit; fi
        fi
        if [ -z "$live" ]; then
            response="test"
            [ ! -t 0 ] || response=$(ask "Use Stripe's 'test' or 'live' keys? Going live later starts with empty databases." "$response")
            case ${response,,} in test) live=false ;; live) live=true ;; *) fail "'$response' is neither test nor live." ;; esac
        fi
    fi

    prepare_state
    lock
    # Such a server has only lost its images or files, and may keep its backups where they are.
    [[ ! -e $settings || -e $state/installing ]] || ! is_live || ! has_data || was_live=yes
    touch "$state/installing"
    if [ -e "$settings" ]; then install -m 600 "$settings" "$draft"; else install -m 600 "$home/deploy/server/server.env" "$draft"; fi
    [ -z "$name" ] || replace_settings "$draft" PAYSAGA_DOMAIN "PAYSAGA_DOMAIN=$name"
    [ -z "$live" ] || replace_settings "$draft" ACCOUNT_CARDS_LIVE "ACCOUNT_CARDS_LIVE=$live"
    [ -z "$no_limits${limits[*]}" ] || replace_settings "$draft" 'SAGA_OPS_APPROVALLIMITS_[A-Z]*' "${limits[@]}"
    # Later commands need these too, and would otherwise move the ports or the backups.
    for variable in PAYSAGA_{BIND_ADDRESS,HTTP_PORT,HTTPS_PORT,COMPOSE_FILES,BACKUP_FOLDER,PULL,TUNED}; do
        [ -z "${!variable:-}" ] || replace_settings "$draft" "$variable" "$variable='${!variable}'"
    done
    own "$draft"
    mv "$draft" "$settings"
    if [ ! -s "$state/secrets/backup.password" ]; then
        (umask 077 && od -An -N20 -tx1 /dev/urandom | tr -d ' \n' > "$state/secrets/backup.password")
    fi

    build_images
    rm -rf "$upgrading"
    install_release
    ! is_live || [ -n "$was_live" ] || check_live_backups || fail "Nothing was started. When you have corrected $state/backup.env, repeat this command."
    start || fail "Not all containers have started. When you have repaired the cause, repeat this command."
    print_summary
    rm "$state/installing"
    # Caddy has had the start of the services to get it.
    certificate=$(cli doctor --tls-only < /dev/null) ||
        fail "Paysaga is installed, but $(public_url) does not work yet, so operators cannot sign in." "$certificate" \
            "Caddy keeps asking for a certificate. To check again, run: ./paysaga doctor"
}

print_summary() {
    local limits mode="test keys only"
    limits=$(sed -n 's/^SAGA_OPS_APPROVALLIMITS_\([A-Z]*\)=\(.*\)/\2 \1,/p' "$settings" | tr '\n' ' ')
    ! is_live || mode="live keys only"
    cat << TEXT

Paysaga is installed for $(public_url)

  Stripe            $mode
  Approval limits   ${limits:-off}${limits:+0 in other currencies}
  Settings          $settings
  Backup passphrase $(cat "$state/secrets/backup.password")

Save the passphrase now, somewhere other than this server. No backup can be restored without it, and it is not shown again.
$state/backup.env says where the backups are stored. Keep a copy of it with the passphrase.

Next, invite yourself: ./paysaga operators invite --name NAME --role approver
TEXT
}
