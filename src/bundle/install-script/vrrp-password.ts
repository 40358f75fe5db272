import { defineFunction, shellComments } from '../../format/shell.ts';

const conf = '/etc/keepalived/keepalived.conf.new';

/**
 * Defines `add_vrrp_password`, which adds the password to the staged keepalived.conf. It is read from
 * `$password_file`, which only root can read, and never appears on a command line.
 */
export const passwordFunctions: readonly string[] = [
  ...defineFunction('is_installed_with_password PATH', [
    'grep -qs auth_pass "$1" &&',
    '    [ "$(settings "$(given "$1")")" = "$(settings "$1" | sed "/^    authentication {/,/}/d")" ]',
  ]),
  ...defineFunction('add_vrrp_password INSTANCE...', [
    ...shellComments(
      'The design uses VRRP authentication, but the bundle contains no password. keepalived uses up ' +
        'to eight characters. All hosts of the VIP need the same password.',
    ),
    'password_help="save the same 1 to 8 letters or digits in $password_file on every host of the VIP (owner root, mode 0600)"',
    ...shellComments(
      'A host that already has a password keeps it. With different passwords, each host would take the VIP.',
    ),
    'if [ "$dry_run" = no ] && [ ! -s "$password_file" ] && [ -r /etc/keepalived/keepalived.conf ]; then',
    '    (umask 077 && awk \'$1 == "auth_pass" { print substr($2, 1, 8); exit }\' \\',
    '        /etc/keepalived/keepalived.conf >"$password_file")',
    'fi',
    'password=',
    'if [ -r "$password_file" ]; then password=$(head -n 1 "$password_file"); fi',
    'case $password in',
    '    "" | *[!A-Za-z0-9]* | ?????????*)',
    '        [ "$dry_run" = yes ] || die "no VRRP password: $password_help"',
    '        say "would stop, because there is no VRRP password yet: $password_help"',
    '        ;;',
    'esac',
    'if [ "$dry_run" = no ]; then',
    '    chmod 0600 "$password_file"',
    `    (umask 077 && awk -v names=" $* " '`,
    '        NR == FNR { if (FNR == 1) password = $1; next }',
    '        { print }',
    '        $1 == "vrrp_instance" && index(names, " " $2 " ") {',
    '            print "    authentication {\\n        auth_type PASS\\n        auth_pass " password "\\n    }"',
    '        }',
    `    ' "$password_file" ${conf} >${conf}.auth)`,
    `    chmod 0600 ${conf}.auth`,
    `    mv ${conf}.auth ${conf}`,
    'fi',
  ]),
];
