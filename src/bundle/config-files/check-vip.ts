/** `tools/check-vip.sh` and its step. keepalived also starts without the VIP, or as a second holder. */
import { localizedTexts, message } from '../../design/model/message.ts';
import { joinWithOr } from '../../design/model/wording/join-list.ts';
import { isRoot } from '../../design/site/access.ts';
import { command, defineFunction, script } from '../../format/shell.ts';
import { joinSentences } from '../../report/blocks/inline.ts';
import type { BundleFile, ExportContext, Exporter } from '../exporter.ts';
import type { VipHolders } from '../procedures/balancers.ts';
import { vipWaitsForApi } from '../runbook/balancer-steps.ts';
import { balancerNames, balancerServicesOn, keepalivedVips } from './balancer-steps.ts';
import { sshCommand, stepOnComputer, type ConfigStep } from './placed-steps.ts';

const texts = localizedTexts({
  title: 'Check that exactly one load balancer holds the VIP',
  ask: 'Check the state of the load balancers. This script is read-only.',
  expected:
    'After {seconds} seconds, you should see the following output. It does not matter which host holds the VIP.',
  several:
    'If more than one host holds the VIP, they are not receiving each other’s VRRP advertisements. Allow VRRP (IP protocol 112) between them.',
  notReady:
    'A host that is `not ready` would be unable to take over the VIP. Check that {programs} is running on it, and see `journalctl -u keepalived`.',
});

const scriptPath = 'tools/check-vip.sh';
const settleSeconds = 15;

/**
 * A standby in the state FAULT would never take over. keepalived does not log that state at its
 * start, so the search also takes the lines of its start and its end, which have its version.
 */
const checkFunction = defineFunction('check VIP NAME=ADDRESS...', [
  'vip=$1 holders=0 broken=',
  'shift',
  'for host; do',
  '    name=${host%=*} address=${host#*=}',
  '    addresses=$(on "$address" "ip -o address show to $vip")',
  '    # The last change of state, or the last start or stop if that came later.',
  `    logged=$(on "$address" 'journalctl -u keepalived | grep -E "Entering|Keepalived v" | tail -n 1')`,
  '    case $logged in',
  '        *MASTER*) state=MASTER ;;',
  '        *BACKUP*) state=BACKUP ;;',
  '        *) state="not ready (${logged:-no log})" broken="$broken $name" ;;',
  '    esac',
  '    [ -z "$addresses" ] || state="$state, holds $vip" holders=$((holders + 1))',
  '    echo "$name: $state"',
  'done',
  '[ -z "$broken" ] || fail "keepalived is not ready on$broken. Read journalctl -u keepalived there."',
  '[ "$holders" -gt 0 ] || fail "No host holds $vip. Read journalctl -u keepalived on each host."',
  '[ "$holders" -eq 1 ] || fail "$holders hosts hold $vip. Allow VRRP (IP protocol 112) between them."',
  'echo "OK: exactly one host holds $vip."',
]);

/** The VIPs that have a holder before any master runs. */
function earlyVips(context: ExportContext, written: readonly BundleFile[]): VipHolders[] {
  return keepalivedVips(context, written).filter(
    ({ holders }) => !vipWaitsForApi(context.index, holders),
  );
}

export const checkVipExporter: Exporter = {
  id: 'check-vip',
  title: { en: 'Config files' },
  export: (context, written) => {
    const vips = earlyVips(context, written);
    if (vips.length === 0) return { files: [], notes: [] };
    const { access } = context.site;
    const remote = { code: isRoot(access) ? '"$2"' : `"sudo sh -c '$2'"` };
    const content = script(
      [
        context.header,
        'Checks that exactly one load balancer holds the VIP, and that the others could take over. It changes nothing.',
      ],
      [
        'fail() { echo "FAILED: $*" >&2; exit 1; }',
        '# shellcheck disable=SC2029',
        `on() { ${sshCommand(access, { code: '"$1"' }, remote)} || fail "Cannot query $1."; }`,
        '',
        ...checkFunction,
        '',
        '# A standby that cannot hear the holder looks healthy for the first few seconds.',
        `echo 'Waiting ${settleSeconds} seconds for keepalived to settle.'`,
        `sleep ${settleSeconds}`,
        ...vips.map(({ address, holders }) =>
          command('check', address, ...holders.map((at) => `${at.name}=${at.address ?? at.name}`)),
        ),
      ],
    );
    return { files: [{ path: scriptPath, content, mode: 0o755, syntax: 'shell' }], notes: [] };
  },
};

export function checkVipSteps(
  context: ExportContext,
  written: readonly BundleFile[],
): ConfigStep[] {
  const vips = earlyVips(context, written);
  if (vips.length === 0) return [];
  const output = vips.flatMap(({ address, holders }) => [
    ...holders.map(
      ({ name }, at) => `${name}: ${at === 0 ? `MASTER, holds ${address}` : 'BACKUP'}`,
    ),
    `OK: exactly one host holds ${address}.`,
  ]);
  const firstServices = vips.flatMap(({ holders }) =>
    holders.flatMap((at) => balancerServicesOn(at, written).slice(0, 1)),
  );
  const programs = joinWithOr(balancerNames(firstServices));
  const step = stepOnComputer(
    {
      id: 'holders',
      title: texts.title,
      text: texts.ask,
      expected: [
        message(texts.expected, { seconds: settleSeconds }),
        { kind: 'code', syntax: 'text', text: output.join('\n') },
      ],
      ifFails: joinSentences(texts.several, message(texts.notReady, { programs })),
    },
    `sh ${scriptPath}`,
  );
  return [step];
}
