#!/bin/sh
# These functions find what a host would lose if a config were replaced. $drop names the losses that the
# operator accepts, with commas between them.
drop='' losses=''
# compare_provided: reads what the new file provides, an empty line, and what the old one provides.
# It prints the kind of each loss, its name for $drop, and its description, but never a key's value,
# which can be a secret.
compare_provided() {
    awk '
        function lose(kind, id, text) { gsub(/ +/, "_", id); gsub(/[^A-Za-z0-9:.\/+_-]/, "", id); print kind, id, text }
        # The servers behind a port that closes are part of that loss.
        function is_reached(at) { for (at = 3; at <= NF; at++) if ($at in new) return 1; return NF < 3 }
        { sub(/ +$/, "") }
        NF == 0 { is_old = 1; next }
        !is_old { stays[$0]; new[$1] = $2 " " $3; next }
        { facts[++count] = $0; old[$1] }
        $1 ~ /^server=/ { if ($1 in new) remains[$2]; else gone[$2]++ }
        END {
            for (key in new) if (key ~ /^server=/ && !(key in old)) added++
            for (n = 1; n <= count; n++) {
                $0 = facts[n]; kind = substr($1, 1, index($1, "=") - 1); name = substr($1, length(kind) + 2)
                if (kind == "line") {
                    lose(kind, substr($0, 6), "would possibly lose what this line sets, which the check cannot resolve: " substr($0, 6))
                } else if (kind == "server") {
                    if (($1 in new) || !is_reached()) continue
                    if (!($2 in remains)) lose("backend", name, "would lose server " name)
                    else if (gone[$2] > added) lose(kind, name, "would lose server " name)
                } else if (kind == "vrrp") {
                    if (($1 in new) && new[$1] ~ /inherited/ && new[$1] + 0 != $2)
                        lose(kind, "vrrp:" name, "would change the VRRP version of " name " from " $2 " to " (new[$1] + 0))
                } else if (kind == "key") {
                    if (!($0 in stays)) lose(kind, name, "would change or lose key " name)
                } else if (!($0 in stays)) {
                    # A port that closes for both IP families is one loss.
                    both = "port=" substr(name, 4)
                    if (name ~ /^:::/ && (both in old) && !(both in new)) continue
                    text = name; if (kind == "route") gsub(/_/, " ", text)
                    lose(kind, name, "would lose " kind " " text)
                }
            }
        }'
}
advise_on() {
    case $1 in
        backend) echo 'None of these servers is in the design, so this load balancer seems to serve another cluster, which would lose its API. Use another host in the design, or give the two clusters different ports and keep both.' ;;
        server) echo 'The design has fewer masters than this load balancer. If these masters are still in the cluster, the design is outdated: add them, and export again.' ;;
        vrrp) echo 'Hosts with different versions both take the VIP. Add the line "version N", with the current version, to your own vrrp_instance, in the new file or in the included one.' ;;
        line) echo 'Check that the new file still sets these addresses and routes, and that your own instances have a "version" line. Or write the line without parameters, conditions and braces, and with a full path.' ;;
        VIP | route | port) echo "If this $1 is still in use, check that the design is up to date and has the right host, or add your own section to the new file." ;;
    esac | sed 's/^/  /'
}
# find_losses PATH FILE [KIND]: prints what the host would lose with FILE as PATH, and adds it to $losses.
find_losses() {
    [ -f "$1" ] && [ "$(cat "$1")" != "$(cat "$2")" ] || return 0
    # Without awk, the pipes below would find no loss.
    command -v awk >/dev/null || { echo "$1 cannot be checked, because awk is not installed" >&2; exit 1; }
    lost=$({ provided_by "$1" "$2" | grep . || :; echo; provided_by "$1" "$1"; } | compare_provided | LC_ALL=C sort -u |
        awk -v drop=",$drop," -v only="${3:-}" '!index(drop, "," $2 ",") && (only == "" || $1 == only)')
    [ -n "$lost" ] || return 0
    for lost_kind in $(printf '%s\n' "$lost" | cut -d ' ' -f 1 | uniq); do
        printf '%s\n' "$lost" | sed -n "s|^$lost_kind [^ ]* |$1 |p"
        advise_on "$lost_kind"
    done
    losses=$losses${losses:+,}$(printf '%s\n' "$lost" | awk '!seen[$2]++ { printf "%s%s", (NR > 1 ? "," : ""), $2 }')
}
