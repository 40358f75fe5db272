import { defineFunction, shellComments } from '../../format/shell.ts';
import { firewallFolder } from '../network/firewall.ts';
import { hostNeeds } from '../checks/host-requirements.ts';
import { containerdConfigPath } from '../kubernetes/containerd.ts';
import { lossFunctions } from './losses.ts';
import { replacedFilesFolder } from '../shell/remote.ts';

/** This file has the shell functions that every host's `install.sh` calls, as lines of POSIX sh. */

const scriptStart: readonly string[] = [
  'dry_run=no only_check=no differs=no',
  ...defineFunction('read_options', [
    'while [ -n "${1:-}" ]; do',
    '    case $1 in',
    '        --dry-run) dry_run=yes ;;',
    '        --check) dry_run=yes only_check=yes ;;',
    '        --drop) drop=${2:?--drop needs a list}; shift ;;',
    '        *)',
    '            echo "usage: install.sh [--dry-run | --check] [--drop LIST]" >&2',
    '            exit 2',
    '            ;;',
    '    esac',
    '    shift',
    'done',
  ]),
  'say() { echo "install.sh: $*"; }',
  'die() {',
  '    echo "install.sh: $*" >&2',
  '    exit 1',
  '}',
  'wrong() { die "$@"; }',
  ...shellComments('run COMMAND: everything that changes the host goes through this function.'),
  'run() { if [ "$dry_run" = yes ]; then say "would run: $*"; else "$@"; fi; }',
];

/** Checks that the script runs as root and on the right host. */
const checkHost = defineFunction('check_host', [
  '[ "$(id -u)" -eq 0 ] || die "must run as root"',
  ...hostNeeds.name,
]);

const refuseLosses = defineFunction('refuse_losses PATH...', [
  '[ "$only_check" = no ] || return 0',
  'for path; do',
  '    # configure_containerd keeps the config of a node that runs, and one that has all settings.',
  `    if [ "$path" = ${containerdConfigPath} ] && { [ -e /etc/kubernetes/kubelet.conf ] || has_settings; }; then continue; fi`,
  '    find_losses "$path" ".$path" >&2',
  'done',
  'stop_at_losses',
]);

const stopAtLosses = defineFunction('stop_at_losses', [
  '[ -n "$losses" ] || return 0',
  'say "nothing was changed on $host. To keep your own settings, add them to the files in this folder, or see the manual on containerd and on load balancers that serve an ingress" >&2',
  'die "if you want to lose them all, run this on $host: sh $PWD/install.sh --drop ${drop:+$drop,}$losses"',
]);

/**
 * Checks that the host has the interface and address from the design. Otherwise it could take over
 * another host's address.
 */
const checkNetwork = defineFunction('check_network', [
  'if ! command -v ip >/dev/null; then',
  '    say "not checked, because ip is not installed: the addresses of this host"',
  '    return',
  'fi',
  ...(['interface', 'address'] as const).flatMap((need) => [
    `if [ -n "$${need}" ]; then`,
    ...hostNeeds[need].map((line) => `    ${line}`),
    'fi',
  ]),
]);

/**
 * Copies new files next to their final location first, so that a failed check does not affect
 * running services.
 */
const stage: readonly string[] = [
  "staged='' filled='' pending=/run/quorate-install.pending",
  'stamp=$(date +%Y%m%d%H%M%S)',
  'forget() {',
  '    for path in $staged; do rm -f "$path.new"; done',
  '    [ -z "$filled" ] || rm -rf "$filled"',
  '}',
  'trap forget EXIT',
  "trap 'exit 1' HUP INT TERM",
  ...shellComments(
    'settings FILE: the file without comments, descriptions and blank lines. If nothing else differs, ' +
      'no program needs a reload or restart.',
  ),
  'settings() {',
  "    sed -e '/^[[:space:]]*$/d' -e '/^[[:space:]]*\\(- \\)*[#!]/d' -e '/^Description=/d' \\",
  '        -e \'s/ comment ".*"$//\' "$1"',
  '}',
  'same_settings() { [ -e "$2" ] && [ "$(settings "$1")" = "$(settings "$2")" ]; }',
  ...shellComments('given PATH: the file of the bundle, or its copy with the values of this host.'),
  'given() { if [ -n "$filled" ] && [ -f "$filled$1" ]; then echo "$filled$1"; else echo "$PWD$1"; fi; }',
  ...defineFunction('is_installed PATH', [
    'if [ -n "$password_file" ] && [ "$1" = /etc/keepalived/keepalived.conf ]; then',
    '    is_installed_with_password "$1"',
    'else',
    '    same_settings "$(given "$1")" "$1"',
    'fi',
  ]),
  ...shellComments(
    'stage PATH MODE OWNER GROUP: copies a file next to its final path, with its permissions.',
  ),
  'stage() {',
  '    [ -f ".$1" ] || die "the bundle has no .$1"',
  '    if [ "$dry_run" = yes ]; then',
  '        if is_installed "$1"; then return 0; fi',
  '        differs=yes',
  '        say "would install $1"',
  '        if [ -e "$1" ]; then',
  '            # Do not print secrets.',
  '            case $2 in',
  '                *[45]) diff -u -B -I "^[[:space:]]*[#!]" "$1" "$(given "$1")" | sed "s/auth_pass .*/auth_pass .../" ;;',
  '            esac',
  '        fi',
  '        return 0',
  '    fi',
  '    staged="$staged $1"',
  '    mkdir -p "${1%/*}"',
  '    install -m "$2" -o "$3" -g "$4" "$(given "$1")" "$1.new"',
  '}',
  ...shellComments('new PATH: the copy to check, or the bundle file in a dry run.'),
  'new() { if [ "$dry_run" = yes ]; then given "$1"; else echo "$1.new"; fi; }',
];

/**
 * Defines the shell function that ends `install.sh --check` after the files are compared. It fails
 * if any differ.
 */
const endOfCheck = defineFunction('exit_if_only_checking', [
  'if [ "$only_check" = yes ]; then',
  '    [ "$differs" = no ] || die "this host does not have the files of this folder"',
  '    [ ! -e "$pending" ] || die "the last run did not finish: run this script again"',
  '    say "this host has the files of this folder"',
  '    exit 0',
  'fi',
]);

const checkWithProgram: readonly string[] = [
  ...shellComments('check PROGRAM ...: the program itself must accept its file.'),
  'check() {',
  '    if ! command -v "$1" >/dev/null; then',
  '        [ "$dry_run" = yes ] || die "$1 is not installed"',
  '        say "not checked, because $1 is not installed: $*"',
  '        return 0',
  '    fi',
  '    "$@" || die "refused: $*"',
  '}',
];

const commit = defineFunction('replace_staged_files', [
  ...shellComments(
    'All checks passed. Changed files are backed up next to the original and replaced. The list of those ' +
      'with other settings is kept if a run fails halfway, so that the next run still reloads these ' +
      'programs.',
  ),
  'for path in $staged; do',
  '    if cmp -s "$path.new" "$path"; then',
  '        cp -p "$path.new" "$path"',
  '        rm "$path.new"',
  '        continue',
  '    fi',
  '    if same_settings "$path.new" "$path"; then',
  '        say "updated comments in $path"',
  '    else',
  '        echo "$path" >>"$pending"',
  '        say "installed $path"',
  '    fi',
  '    if [ -e "$path" ]; then cp -p "$path" "$path.bak-$stamp"; fi',
  '    mv "$path.new" "$path"',
  'done',
  ...shellComments(
    `With include "${firewallFolder}/*", nftables would load a backup after the new rules.`,
  ),
  'for path in $staged; do',
  `    case $path in ${firewallFolder}/*) ;; *) continue ;; esac`,
  '    for backup in "$path".bak-*; do',
  '        [ -e "$backup" ] || continue',
  `        mkdir -p ${replacedFilesFolder}`,
  `        mv "$backup" ${replacedFilesFolder}/`,
  `        say "moved $backup to ${replacedFilesFolder}"`,
  '    done',
  'done',
]);

/** What install.sh says if there was nothing to do. */
export const upToDate = 'all files are already up to date';

const end = defineFunction('finish', [
  'if [ "$dry_run" = yes ]; then',
  '    say "dry run: nothing was changed"',
  'elif [ ! -e "$pending" ]; then',
  `    say "${upToDate}"`,
  'fi',
  'if [ "$dry_run" = no ]; then rm -f "$pending"; fi',
]);

export const commonFunctions: readonly string[] = [
  ...scriptStart,
  ...checkHost,
  ...lossFunctions,
  ...refuseLosses,
  ...stopAtLosses,
  ...checkNetwork,
  ...stage,
  ...endOfCheck,
  ...checkWithProgram,
  ...commit,
  'has_changed() { [ -e "$pending" ] && grep -q "^$1" "$pending"; }',
  ...end,
];
