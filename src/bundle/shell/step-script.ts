import { command, hereDocument, script } from '../../format/shell.ts';
import { plainText } from '../../format/text.ts';
import {
  renderMessage,
  verbatim,
  type Language,
  type Message,
} from '../../design/model/message.ts';
import type { Step } from './step.ts';

/** A step with the number that it has in the text for people. */
export interface Numbered {
  readonly number: number;
  readonly step: Step;
}

/**
 * A script that runs the commands of the page, block by block. It has no logic for Kubernetes.
 * @param page with the same steps for people, such as `RUNBOOK.md`
 * @param examples values that nobody has stated. The script then needs `--examples-are-right`.
 */
export function stepScript(
  header: string,
  page: string,
  steps: readonly Numbered[],
  language: Language,
  examples: readonly Message[] = [],
): string {
  const say = (said: Message): string => renderMessage(said, language);
  return script(
    [header, `Carries out ${page}, and stops at the first failure. Run it again to go on there.`],
    [
      `page=${page}`,
      ...options.split('\n'),
      ...(examples.length === 0 ? [] : draftGuard(examples.map(say))),
      ...runner.split('\n'),
      ...steps.flatMap(({ number, step }) => [
        '',
        command('step', number, say(verbatim(step.title))),
        ...[...step.run, ...step.check].flatMap((item) => {
          if ('list' in item) return [];
          if ('text' in item)
            return item.byHand ? hereDocument('by_hand', `${plainText(say(item.text))}\n`) : [];
          return hereDocument(
            item.asks ? 'block asks' : 'block logged',
            `${item.commands.join('\n')}\n`,
          );
        }),
      ]),
      '',
      '[ "$dry_run" = yes ] || echo "Done, after $(($(date +%s) - began)) s."',
    ],
  );
}

function draftGuard(examples: readonly string[]): string[] {
  return [
    'if [ "$dry_run" = no ] && [ -z "$confirmed" ]; then',
    '    echo "This bundle is a draft. Nobody has stated the following, so Quorate chose it:" >&2',
    hereDocument('cat >&2', examples.map((each) => `  - ${plainText(each)}\n`).join('')),
    '    echo "Nothing was changed. Enter the real values in the design, and export again." >&2',
    '    echo "If all of these are right, start with: sh $self --examples-are-right" >&2',
    '    exit 2',
    'fi',
  ];
}

const options = String.raw`cd "$(dirname -- "$0")"
self=$(basename -- "$0") dry_run=no confirmed='' from='' began=$(date +%s)
usage() { echo "usage: sh $self [--dry-run] [--from STEP] [--examples-are-right]" >&2; exit 2; }
while [ $# -gt 0 ]; do
    case $1 in
        --dry-run) dry_run=yes ;;
        --examples-are-right) confirmed=" $1" ;;
        --from) cut -d' ' -f1,2 "$self" | grep -qxF "step ${'$'}{2:-}" || usage; from=$2; shift ;;
        *) usage ;;
    esac
    shift
done
again="sh $self$confirmed"`;

const runner = String.raw`# What is done is noted here, apart for each version of this script.
logs=logs/$(cksum <"$self" | cut -d' ' -f1)
if [ "$dry_run" = no ]; then
    # The logs can show details of the hosts.
    (umask 077; mkdir -p "$logs")
    [ -z "$from" ] || rm -f "$logs"/*.done "$logs"/*.shown
fi
exec 3<&0
step() { number=$1 part=0; echo "Step $1: $2"; }
is_due() {
    part=$((part + 1)) log=$logs/$number-$part
    if [ -z "$from" ]; then [ ! -e "$log.done" ]; return; fi
    [ "$number" -lt "$from" ] || return 0
    [ "$dry_run" = yes ] || : >"$log.done"
    return 1
}
by_hand() {
    is_due || return 0
    if [ "$dry_run" = no ] && [ -e "$log.shown" ]; then mv "$log.shown" "$log.done"; return; fi
    printf '  Your turn: '; cat
    [ "$dry_run" = no ] || return 0
    : >"$log.shown"
    echo "  See step $number in $page. Then go on with: $again"
    exit 3
}
block() {
    commands=$(cat)
    is_due || return 0
    if [ "$dry_run" = yes ]; then printf '%s\n' "$commands" | sed 's/^/    /'; return; fi
    since=$(date +%s) status=0
    if [ "$1" = asks ]; then : >"$log"; sh -c "$commands" <&3 || status=$?; else sh -c "$commands" </dev/null >"$log" 2>&1 || status=$?; fi
    if [ "$status" != 0 ]; then
        tail -n 12 "$log" | sed 's/^/    /' >&2
        echo "Step $number has failed. See $log, and this step in $page. Then go on with: $again" >&2
        exit 1
    fi
    : >"$log.done"
    echo "  block $part: $(($(date +%s) - since)) s"
}`;
