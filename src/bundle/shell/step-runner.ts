import {
  localizedTexts,
  message,
  renderMessage,
  type Language,
  type Localized,
} from '../../design/model/message.ts';
import { sh } from '../../format/shell.ts';

/** The names in braces are variables of the script. */
const texts = localizedTexts({
  usage:
    'Usage: sh {self} [--dry-run] [--from STEP] [--to STEP] [--check STEP] [--examples-are-right]',
  steps: 'The steps are: {numbers}',
  errors: 'The design has errors:',
  correct: 'Nothing was changed. Fix or waive these errors in the design, and export again.',
  draft: 'This bundle is a draft. Nobody has stated the following, so Quorate chose it:',
  enter: 'Nothing was changed. Enter the real values in the design, and export again.',
  confirmExamples: 'If all of these are right, start with: sh {self} --examples-are-right',
  running: 'Another {self} is running in this folder, as process {other}.',
  step: 'Step {number}: {title}',
  doneBefore: 'Done in an earlier run.',
  yourTurn: 'Your turn:',
  notYet: 'The check for this does not pass yet:',
  seeStep: 'See step {number} in {page}. Then go on with: {again}',
  skip: 'If the whole step is done although its check fails: {again} --from {next}',
  question: 'Type “yes” to run this step:',
  declined: 'The step has not begun. Go on with: {again}',
  failed: 'Step {number} has failed.',
  failedOn: 'Step {number} has failed on {hosts}.',
  log: 'The whole output is in {log}.',
  goOn: 'Remove the cause. Then go on with: {again}',
  rollBack: 'Or roll the step back as in {page}, and repeat it with: {again} --from {number}',
  passes: 'The check passes.',
  noCheck: 'This step has no check that a script can run.',
  stopped: 'Stopped after step {to}. Go on with: {again}',
  done: 'Done, after {elapsed}.',
  remind: 'Still to do:',
});

/** The options and functions of every script of steps. `step-script.ts` prints their calls. */
export function stepRunner(language: Language): string {
  const word = (text: Localized): string => {
    const names = Array.from(text.en.matchAll(/\{(\w+)\}/g), ([, name = '']) => name);
    const data = Object.fromEntries(names.map((name) => [name, `@${name}@`]));
    const parts = renderMessage(message(text, data), language).split('@');
    return parts.map((part, at) => (at % 2 === 1 ? `"$${part}"` : part && sh(part))).join('');
  };
  const say = (name: keyof typeof texts): string => `say ${word(texts[name])}`;
  return String.raw`cd -- "$(dirname -- "$0")"
self=$(basename -- "$0") dry_run=no confirmed='' from='' to='' only='' began=$(date +%s)
say() { printf '%s\n' "$*"; }
indent() { sed 's/^/    /'; }
usage() { ${say('usage')}; ${say('steps')}; }
is_step() { for each in $numbers; do [ "$each" != "$1" ] || return 0; done; usage >&2; exit 2; }
while [ $# -gt 0 ]; do
    case $1 in
        --dry-run) dry_run=yes ;;
        --examples-are-right) confirmed=" $1" ;;
        --from) is_step "@{2:-}"; from=$2; shift ;;
        --to) is_step "@{2:-}"; to=$2; shift ;;
        --check) is_step "@{2:-}"; only=$2; shift ;;
        --help) usage; exit 0 ;;
        *) usage >&2; exit 2 ;;
    esac
    shift
done
[ -z "$only" ] || [ "$from$to$dry_run" = no ] || { usage >&2; exit 2; }
[ "@{from:-0}" -le "@{to:-@{from:-0}}" ] || { usage >&2; exit 2; }
again="sh $self$confirmed" number='' checked=no
# What is done is noted here, apart for each version of this script.
logs=logs/$(cksum <"$self" | cut -d' ' -f1)
exec 3<&0

# shellcheck disable=SC2317
{
has_errors() {
    [ "$dry_run" = no ] || return 0
    { ${say('errors')}; cat; ${say('correct')}; } >&2
    exit 2
}
is_draft() {
    [ "$dry_run$confirmed" = no ] || return 0
    { ${say('draft')}; cat; ${say('enter')}; ${say('confirmExamples')}; } >&2
    exit 2
}
begin() {
    [ "$dry_run" = no ] || return 0
    # The logs can show details of the hosts.
    (umask 077; mkdir -p "$logs")
    # A zip that was unpacked by another program than unzip has lost its modes.
    [ ! -f on ] || [ -x on ] || find . \( -name on -o -name '*.sh' \) -type f -exec chmod +x {} +
    other=$(cat logs/running 2>/dev/null) || other=
    if [ -n "$other" ] && ps -p "$other" -o args= 2>/dev/null | grep -qF "$self"; then
        ${say('running')} >&2
        exit 2
    fi
    echo $$ >logs/running
    trap 'rm -f logs/running' EXIT
    trap 'exit 1' HUP INT TERM
    [ -n "$from" ] || return 0
    for each in $numbers; do
        rm -f "$logs/$each"-*.done "$logs/$each"-*.shown "$logs/$each.skipped"
        [ "$each" -ge "$from" ] || : >"$logs/$each.skipped"
    done
}
clock() { seconds=$(($(date +%s) - began)); elapsed=$(printf '%d:%02d' $((seconds / 60)) $((seconds % 60))); }
step() {
    end_step
    number=$1 title=$2 looks=@{3:-} part=0 advice='' is_done='' idle=yes active=yes
    if [ -n "$only" ]; then
        [ "$only" = "$number" ] || active=no
    elif [ -n "$from" ]; then
        [ "$number" -ge "$from" ] || active=no
    elif [ -e "$logs/$number.skipped" ]; then
        active=no
    fi
    [ "$active" = no ] || ${say('step')}
}
end_step() {
    [ -n "$number" ] || return 0
    if [ "$number" = "$only" ]; then
        if [ "$checked" = yes ]; then ${say('passes')}; else ${say('noCheck')}; fi
        exit 0
    fi
    [ "$active$dry_run$only" != yesno ] || : >"$logs/$number-all.done"
    [ "$active$idle$part" = yesyes0 ] || [ "$active$idle" != yesyes ] || ${say('doneBefore')} | indent
    [ "$number" = "$to" ] && [ "$to" != "@{numbers##* }" ] || return 0
    [ "$dry_run" = yes ] || ${say('stopped')}
    exit 0
}
if_it_fails() { advice=$(cat); }
is_due() {
    part=$((part + 1))
    mark=$logs/$number-$part log=$logs/$number-$part.log
    [ "$active" = yes ] && [ -z "$only" ] || return 1
    [ ! -e "$mark.done" ] || [ "$dry_run@{from:+ from}" = 'yes from' ] || return 1
    idle=no
}
# The script “on” reports each command that it starts, and the hosts on which it has failed.
follow() {
    seen=
    : >"$logs/failed"
    while read -r event hosts what; do
        if [ "$event" = ended ]; then say "$hosts" >"$logs/failed"; continue; fi
        case $seen in *"<$hosts $what>"*) continue ;; esac
        seen="$seen<$hosts $what>"
        clock
        [ "$1" = quiet ] || printf '    %6s  %s  %.60s\n' "$elapsed" "$hosts" "@{what#KUBECONFIG=* }"
    done
}
# Runs $2 in a shell that has none of the options and variables of this one.
carry_out() {
    say "$2" >"$logs/block"
    : >"$log"
    if [ "$1" = asks ]; then : >"$logs/failed"; sh "$logs/block" <&3; return; fi
    echo 1 >"$logs/status"
    { ON_REPORTS=yes sh "$logs/block" 4>&1 </dev/null >"$log" 2>&1 && echo 0 >"$logs/status"; } | follow "$1"
    [ "$(cat "$logs/status")" = 0 ]
}
fail() {
    tail -n 12 "$log" | indent
    hosts=$(cat "$logs/failed")
    if [ -n "$hosts" ]; then ${say('failedOn')}; else ${say('failed')}; fi
    [ ! -s "$log" ] || ${say('log')}
    [ -z "$only" ] || exit 1
    [ -z "$advice" ] || say "$advice"
    ${say('goOn')}
    [ -n "$looks" ] || ${say('rollBack')}
    exit 1
} >&2
run_block() {
    is_due || return 0
    if [ "$dry_run" = yes ]; then indent; return; fi
    carry_out "$1" "$(cat)" || fail
    [ "$1" != shows ] || cat "$log"
    : >"$mark.done"
}
check_block() {
    if [ "$number" != "$only" ]; then
        # The hosts may have changed since the last run, so a result is never taken from the notes.
        [ "$1$dry_run" != showsno ] || rm -f "$logs/$number-$((part + 1)).done"
        run_block "$1"
        return
    fi
    log=$logs/check.log checked=yes
    carry_out "$1" "ATTEMPTS=1; $(cat)" || fail
}
done_if() { is_done=$(cat); }
by_hand() {
    task=$(cat) proof=$is_done is_done=
    is_due || return 0
    if [ "$dry_run" = no ]; then
        if [ -n "$proof" ]; then
            if carry_out quiet "ATTEMPTS=1; $proof"; then : >"$mark.done"; return; fi
        elif [ -e "$mark.shown" ]; then
            : >"$mark.done"
            return
        fi
    fi
    { ${say('yourTurn')}; say "$task"; } | indent
    [ "$dry_run" = no ] || return 0
    if [ -e "$mark.shown" ]; then
        { ${say('notYet')}; tail -n 12 "$log" | indent; } | indent
        next=" $numbers " && next=@{next#* "$number" } && next=@{next%% *}
        [ -z "$next" ] || ${say('skip')}
    fi
    : >"$mark.shown"
    ${say('seeStep')}
    exit 3
}
# Asks again in each run, until the whole step is done.
confirm() {
    [ "$active" = yes ] && [ -z "$only" ] || return 0
    [ ! -e "$logs/$number-all.done" ] || [ "$dry_run@{from:+ from}" = 'yes from' ] || return 0
    indent
    [ "$dry_run" = no ] || return 0
    ${say('question')}
    read -r answer <&3 || :
    [ "$answer" = yes ] || { ${say('declined')}; exit 3; }
}
finish() {
    end_step
    [ "$dry_run" = no ] || exit 0
    clock
    ${say('done')}
}
remind() { ${say('remind')}; cat; }
}`.replaceAll('@{', '${');
}
