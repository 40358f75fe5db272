#!/bin/sh
# These functions read a config, and print one line for each thing that it provides: KIND=NAME DETAILS.
# is_stock FILE: whether the file is still as its package installed it.
is_stock() (
    file=$(readlink -f "$1")
    dpkg-query -W -f '${Conffiles}\n' 2>/dev/null | grep -qF " $file $(md5sum <"$file" | cut -c 1-32)" ||
        { rpm -qf "$file" >/dev/null 2>&1 && ! rpm -Vf --nodeps --noscripts "$file" | grep -q "^..5.* $file$"; }
)
# can_follow PATTERN FOLDER DEPTH: whether the shell finds the same files for an include as the program.
can_follow() {
    [ "$3" -le 4 ] || return 1
    case $1 in '' | *[!A-Za-z0-9_./*?+-]*) return 1 ;; esac
    # In an included file, keepalived looks for a relative path in another folder.
    case $1 in /*) ;; *) [ "$3" = 0 ] || [ "${2##*/}" != keepalived ] || return 1 ;; esac
    case $1 in *[*?]*) ;; *) [ -f "$1" ] ;; esac
}
# statements_of FILE FOLDER DEPTH: prints each statement of a config and its includes on one line.
# A stock file serves nothing of the operator's, so only its includes count.
statements_of() (
    is_own=yes
    if is_stock "$1"; then is_own=no; fi
    tr -d "\\r\"'" <"$1" | sed 's/[$]{\([^}]*\)}/$\1/g' |
        awk '{ sub(/#.*|(^|[ \t])![ \t].*|^[ \t]*!.*/, ""); if ($0 !~ /^[ \t]*include.?[ \t]+[^ \t;]*[{]/) gsub(/[{}]/, "\n&\n"); gsub(/;/, "\n"); print }' |
        while read -r word rest; do
            case $word in
                '') ;;
                include | include?)
                    cd "$2" || exit
                    if ! can_follow "$rest" "$2" "$3"; then
                        printf 'unresolved %s %s\n' "$word" "$rest"
                        continue
                    fi
                    for file in $rest; do
                        if [ -f "$file" ]; then statements_of "$file" "$2" $(($3 + 1)); fi
                    done
                    ;;
                *) [ "$is_own" = no ] || printf '%s %s\n' "$word" "$rest" ;;
            esac
        done
)
# ports_and_servers WORD: WORD opens a port. A port keeps its address, because another address can serve
# something else on it. The details of a server are its section, and the ports that lead there.
ports_and_servers() {
    awk -v word="$1" '
        function host(text) {
            sub(/^[a-z]+:\/\/|.*@/, "", text); sub(/\/.*/, "", text); sub(/:[0-9]+$/, "", text); gsub(/\[|\]/, "", text)
            return tolower(text)
        }
        function listens(on) { print "port=" on; ports[section] = ports[section] " port=" on }
        $1 == "unresolved" { print "line=" substr($0, 12) }
        $1 == word {
            for (at = split($2, binds, ","); at > 0; at--) {
                bind = binds[at]
                if (bind ~ /^ipv6@\*?:[0-9]/) sub(/.*:/, ":::", bind)
                sub(/.*@/, "", bind)
                gsub(/\[|\]/, "", bind)
                if (bind ~ /^:::[^:]*$/) { listens(bind); if (/ v6only/) continue }
                if (bind ~ /^(\*|0\.0\.0\.0|::)?:[^:]*$/) sub(/.*:/, "", bind)
                listens(bind)
            }
            next
        }
        $1 ~ /^(defaults|frontend|peers|ring)$/ || ($1 == "server" && NF == 1) { section++; next }
        $1 ~ /^(backend|listen|upstream)$/ { named[host($2)] = ++section }
        $1 ~ /^(default_backend|use_backend|proxy_pass)$/ { uses[section + 0, host($2)] }
        $1 == "server" { servers[section + 0, host(word == "bind" ? $3 : $2)] }
        $1 == "server-template" { servers[section + 0, host($4)] }
        END {
            for (key in uses) {
                split(key, part, SUBSEP)
                if (part[2] in named) entries[named[part[2]]] = entries[named[part[2]]] ports[part[1]]; else servers[key]
            }
            for (key in servers) { split(key, part, SUBSEP); print "server=" part[2], part[1] ports[part[1]] entries[part[1]] }
        }'
}
# vips_and_routes: a line with a parameter or a condition could be any address, so it is only quoted.
# The details of vrrp= are the version of the instance, and whether it is inherited.
vips_and_routes() {
    awk '
        { $1 = $1 }
        $1 == "unresolved" { print "line=" substr($0, 12); next }
        $1 == "}" { block = "" }
        block != "" && $1 != "{" {
            name = tolower($1); sub(/\/.*/, "", name)
            if (block ~ /ipaddress/ ? (name !~ /^[0-9a-f]*[.:][0-9a-f.:]*$/) : ($0 ~ /[$@~]/)) { print "line=" $0; next }
            if (block ~ /ipaddress/) print "VIP=" name; else { name = $0; gsub(/ /, "_", name); print "route=" name }
            if (block ~ /^virtual/) instance_of[name] = instance
            if (block == "virtual_ipaddress" && name ~ /:/) version[instance] = 3
            next
        }
        $1 ~ /^[$@~]/ && (/include|_ipaddress|_routes|_rules|virtual_server|version/ || $0 ~ /^([@~][^ ]* )*[$][^=]*$/) { print "line=" $1, $2, $3 }
        $1 ~ /^(virtual|static)_(ipaddress|routes|rules)/ { block = $1 }
        $1 == "virtual_server" { print "port=" $2 ":" $3 }
        $1 == "vrrp_version" { inherited = $2 }
        $1 == "vrrp_instance" { instance++ }
        $1 == "version" { version[instance] = $2 }
        END {
            for (name in instance_of)
                print "vrrp=" name, (instance_of[name] in version ? version[instance_of[name]] : (inherited ? inherited : 2) " inherited")
        }'
}
# toml_keys: prints each key with its value, without its table, because containerd 2 renames the tables.
toml_keys() {
    tr -d " \t\r\"'" | sed -n 's/#.*//; s/^\([^=[][^=]*\)=/key=\1 /p'
}
# provided_by PATH FILE: reads FILE as the program would read it at PATH.
provided_by() {
    case $1 in
        */haproxy.cfg) statements_of "$2" "${1%/*}" 0 | ports_and_servers bind ;;
        */nginx.conf) statements_of "$2" "${1%/*}" 0 | ports_and_servers listen ;;
        */keepalived.conf) statements_of "$2" "${1%/*}" 0 | vips_and_routes ;;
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
