#!/bin/sh
# These functions find what a host would lose if a config were replaced: a port, a VIP, or a key of
# containerd, k3s or RKE2. $drop names the losses that the operator accepts, with commas between them.
drop='' losses=''
# is_stock FILE: whether the file is still as its package installed it.
is_stock() (
    file=$(readlink -f "$1")
    dpkg-query -W -f '${Conffiles}\n' 2>/dev/null | grep -qF " $file $(md5sum <"$file" | cut -c 1-32)" ||
        { rpm -qf "$file" >/dev/null 2>&1 && ! rpm -Vf --nodeps --noscripts "$file" | grep -q "^..5.* $file$"; }
)
# statements_of FILE FOLDER DEPTH: prints each statement of a config and its includes on one line.
# A stock file serves nothing of the operator's, so only its includes count.
statements_of() (
    is_own=yes
    if is_stock "$1"; then is_own=no; fi
    tr -d "\\r\"'" <"$1" | sed 's/[$]{\([^}]*\)}/\1/g' |
        awk '{ sub(/#.*|^[ \t]*!.*/, ""); gsub(/[{}]/, "\n&\n"); gsub(/;/, "\n"); print }' |
        while read -r word rest; do
            if [ "$is_own" = yes ] && [ -n "$word" ]; then printf '%s %s\n' "$word" "$rest"; fi
            if [ "${word#include}" = "$word" ] || [ "$3" -gt 4 ]; then continue; fi
            cd "$2" || exit
            for file in $rest; do
                if [ -f "$file" ]; then statements_of "$file" "$2" $(($3 + 1)); fi
            done
        done
)
# ports_after WORD: a port keeps its address, because another address can serve something else on it.
ports_after() {
    awk -v word="$1" '$1 == word {
        for (at = split($2, binds, ","); at > 0; at--) {
            bind = binds[at]
            sub(/.*@/, "", bind)
            gsub(/\[|\]/, "", bind)
            if (bind ~ /^(\*|0\.0\.0\.0|::)?:[^:]*$/) sub(/.*:/, "", bind)
            print "port=" bind
        }
    }'
}
# toml_keys: prints each key with its value, without its table, because containerd 2 renames the tables.
toml_keys() {
    tr -d " \t\r\"'" | sed -n 's/#.*//; s/^\([^=[][^=]*\)=/key=\1 /p'
}
# provided_by PATH FILE: prints KIND=NAME for all that FILE provides as PATH, and a key's value too.
provided_by() {
    case $1 in
        */haproxy.cfg) statements_of "$2" "${1%/*}" 0 | ports_after bind ;;
        */nginx.conf) statements_of "$2" "${1%/*}" 0 | ports_after listen ;;
        */keepalived.conf)
            statements_of "$2" "${1%/*}" 0 | awk '
                $1 == "}" { inside = 0 }
                inside && $1 ~ /[.:]/ && $1 !~ /^include/ { sub(/\/.*/, "", $1); print "VIP=" tolower($1) }
                $1 ~ /^(virtual|static)_ipaddress/ { inside = 1 }
                $1 == "virtual_server" { print "port=" $2 ":" $3 }'
            ;;
        */kube-vip.yaml)
            tr -d "\\r\"'" <"$2" | awk '
                is_next && $1 == "value:" { print "VIP=" tolower($2) }
                /name:/ { is_next = $NF == "address" || $NF == "vip_address" }'
            ;;
        */config.yaml)
            tr -d "\\r\"'[]" <"$2" | awk '
                { sub(/(^|[ \t])#.*/, "") }
                /^[^ \t:-][^:]*:/ { at = index($0, ":"); key = substr($0, 1, at - 1); $0 = substr($0, at + 1); values[key] = "" }
                key != "" { sub(/^[ \t]*- /, ""); gsub(/,/, " "); for (at = 1; at <= NF; at++) values[key] = values[key] " " $at }
                END { for (key in values) print "key=" key values[key] }'
            ;;
        */containerd/config.toml)
            # Docker turns off the plugin that the kubelet needs, so that key must go.
            is_stock "$2" || toml_keys <"$2" | grep -vxF -e 'key=disabled_plugins [cri]' -e "$(containerd config default 2>/dev/null | toml_keys)"
            ;;
    esac
}
# find_losses PATH FILE: prints what the host would lose with FILE as PATH, and adds it to $losses.
# It never prints a key's value, which can be a secret.
find_losses() {
    [ -f "$1" ] || return 0
    # Without awk, the pipes below would find no loss.
    command -v awk >/dev/null || { echo "$1 cannot be checked, because awk is not installed" >&2; exit 1; }
    for item in $(provided_by "$1" "$1" | grep -vxF -e "$(provided_by "$1" "$2")" | cut -d ' ' -f 1 | tr -cd 'A-Za-z0-9=:./+_\n-' | sort -u); do
        case ,$drop, in *,"${item#*=}",*) continue ;; esac
        case $item in key=*) verb='change or lose' ;; *) verb=lose ;; esac
        echo "$1 would $verb ${item%%=*} ${item#*=}"
        losses=$losses${losses:+,}${item#*=}
    done
}
