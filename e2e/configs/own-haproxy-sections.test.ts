import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildDesignBundleInSteps } from '../../src/bundle/design-bundle.ts';
import type { BundleFile } from '../../src/bundle/exporter.ts';
import { planChange } from '../../src/change/make-plan.ts';
import { planBundle } from '../../src/change/output/plan-bundle.ts';
import type { Topology } from '../../src/design/model/topology.ts';
import { runToEnd } from '../../src/design/model/utils/run-to-end.ts';
import { withAddressesByName } from '../../src/testing/plans/planned.ts';
import { inOpenShell, readmeSteps } from '../../src/testing/outputs/readme-steps.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { describeWith, inNetns } from './tools.ts';

function design(masters: number, balancers = 2): Topology {
  const names = ['lb1', 'lb2', 'lb3'].slice(0, balancers);
  const builder = topology().cluster({ endpoint: 'api.shop.corp' }).stacked(masters);
  return withAddressesByName(builder.loadBalancers(balancers).dnsName(names).build());
}

const inFolder = (folder: string, files: readonly BundleFile[]) =>
  Object.fromEntries(files.map((file) => [`${folder}/${file.path}`, file.content]));
const exported = (of: Topology, download: 'configs' | 'installer') =>
  runToEnd(buildDesignBundleInSteps(of, 'en', { download })).files;
const planned = (running: Topology, to: Topology) =>
  planBundle({ ...planChange(running, to), running, problems: [] }, { from: 'a', to: 'b' }, 'en');

const defaults =
  'defaults\n mode http\n timeout connect 5s\n timeout client 9s\n timeout server 9s\n';
const ingress = 'frontend ingress\n bind :8080\n http-request return status 204\n';
const userFile = '/etc/haproxy/conf.d/ingress.cfg';

/**
 * Runs HAProxy with the command lines of its unit, and logs each reload and restart. `edit` adds
 * `$option` as the reader does.
 */
const systemctl = String.raw`#!/bin/sh
unit=/etc/systemd/system/haproxy.service
[ -e $unit ] || unit=/run/haproxy.service
eval "$(sed -n 's/^Environment=/export /p' $unit)"
! grep -q ^EnvironmentFile $unit || . /etc/default/haproxy
runs() { [ -s /run/haproxy.pid ]; }
start() { mkdir -p /run/haproxy; eval "$(sed -n 's/^ExecStart=//p' $unit | sed 's/-Ws/-W -D/')" >/dev/null; }
case $* in
    'show -p MainPID --value haproxy') cat /run/haproxy.pid ;;
    'edit --full haproxy')
        edited=$(sed '/^Exec.*=[^ ]*haproxy /s|$| '"$option|" $unit)
        mkdir -p /etc/systemd/system; echo "$edited" >/etc/systemd/system/haproxy.service
        ;;
    is-active*) runs ;;
    'start haproxy') runs || start ;;
    'restart haproxy' | reload*haproxy)
        echo "$1" >>/run/log
        if [ "$1" != restart ] && runs; then kill -USR2 "$(cat /run/haproxy.pid)"; exit; fi
        if runs; then kill "$(cat /run/haproxy.pid)"; while curl -so /dev/null localhost:8080; do sleep 0.1; done; fi
        start
        ;;
esac
`;

/** `serves PORT` waits for an answer. `refused COMMAND` fails if the command passes, or reloads. */
const helpers = `set -e
PATH=$PWD/bin:$PATH
cp /lib/systemd/system/haproxy.service /run
serves() { curl -fs --retry 20 --retry-delay 1 --retry-all-errors "localhost:$1"; }
refused() { : >/run/log; if ("$@") >said 2>&1; then return 1; fi; grep -q ingress.cfg said; [ ! -s /run/log ]; }
spoil() { echo ' bnid :8081' >>${userFile}; }
mend() { sed -i /bnid/d ${userFile}; }
`;

async function onBalancer(name: string, files: Record<string, string>, script: string) {
  const cwd = mkdtempSync(path.join(tmpdir(), 'quorate-sections-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const [file, text] of Object.entries({
    'bin/systemctl': systemctl,
    'bin/uname': `#!/bin/sh\necho ${name}\n`,
    'bin/ssh': '#!/bin/sh\nfor last; do :; done\nexec sh -c "$last"\n',
    'root/etc/default/haproxy': '',
    ...files,
  })) {
    mkdirSync(path.dirname(path.join(cwd, file)), { recursive: true });
    writeFileSync(path.join(cwd, file), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  }
  const interfaces = [{ name: 'eth0', addresses: [`10.0.0.1${name.at(-1)}/24`] }];
  return inNetns(helpers + script, { cwd, overlay: path.join(cwd, 'root'), interfaces });
}

const withUserFile = {
  [`root${userFile}`]: defaults + ingress,
  'root/etc/default/haproxy': 'EXTRAOPTS="-f /etc/haproxy/conf.d"\n',
};

describeWith(['namespaces', 'haproxy', 'curl'], 'a user’s own HAProxy section', () => {
  const first = exported(design(3), 'configs');
  const pageOf = (name: string) => first.find((file) => file.path === name)!.content;
  const codeIn = (title: string) => {
    const section = pageOf('OPERATIONS.md')
      .split('### ')
      .find((each) => each.startsWith(title))!;
    const spans = Array.from(section.matchAll(/`([^`]+)`/g), ([, code = '']) => code);
    return spans.filter((code) => code.includes(' '));
  };
  const [create, check, countOptions, edit, option, restart] = codeIn(
    'Keep your own load balancer config sections',
  );
  const oldConfig = {
    'root/etc/haproxy/haproxy.cfg': `${defaults}listen api\n bind :6443\n${ingress}`,
  };
  const moveSection = `${create}
    printf '${defaults}${ingress}' >${userFile}
    sed -i '/^frontend ingress/,$d' /etc/haproxy/haproxy.cfg
    ${check}
    [ "$(${countOptions})" != 0 ] || option='${option}' ${edit}
    ${restart}; serves 8080`;

  it.each([
    ['reads no environment file', 'sed -i /^EnvironmentFile/d /run/haproxy.service'],
    ['has the option in EXTRAOPTS', `echo 'EXTRAOPTS="${option}"' >/etc/default/haproxy`],
    ['has the option itself', `sed -i 's|-f $CONFIG|& ${option}|' /run/haproxy.service`],
  ])('is loaded once after the steps are repeated, if the unit %s', async (_, prepare) => {
    const result = await onBalancer(
      'lb-1',
      oldConfig,
      `${prepare}; ${create}; systemctl start haproxy; serves 8080
      ${moveSection}
      ${moveSection}
      tr '\\0' '\\n' </proc/$(cat /run/haproxy.pid)/cmdline | grep -c conf.d`,
    );
    expect(result).toMatchObject({ status: 0, stdout: expect.stringMatching(/\n1\n$/) });
  });

  it('survives two exports after those steps, and stops the README if it is broken', async () => {
    const [, reload] = codeIn('Update a load balancer');
    const steps = readmeSteps(pageOf('README.md'));
    const { block } = steps.find(({ title }) => title.includes('Validate'))!;
    const result = await onBalancer(
      'lb-1',
      {
        ...inFolder('first', first),
        ...inFolder('second', exported(design(5), 'configs')),
        ...oldConfig,
        'start.sh': inOpenShell('/run/shell', block!),
        'reload.sh': reload!,
      },
      `systemctl start haproxy; serves 8080
      ${moveSection}
      sh first/tools/copy.sh lb-1; sh start.sh; serves 8404/alive; serves 8080
      sh second/tools/copy.sh lb-1
      spoil; refused sh start.sh; refused sh reload.sh
      mend; sh reload.sh
      until echo 'show servers state' | curl -sm 1 --unix-socket /run/haproxy/admin.sock telnet://x | grep -q master-5; do sleep 0.1; done
      serves 8080`,
    );
    expect(result).toMatchObject({ status: 0, stdout: expect.not.stringContaining('Warning') });
  });

  it('stops install.sh and a plan if it is broken, and survives both', async () => {
    const plan = planned(design(1), design(3));
    const step = plan.find((file) => file.path.endsWith('hosts/lb-1/install.sh'))!.path;
    const result = await onBalancer(
      'lb-1',
      {
        ...inFolder('zip', exported(design(1), 'installer')),
        ...inFolder('plan', plan),
        ...withUserFile,
      },
      `spoil; refused zip/hosts/lb-1/install.sh
      mend; zip/hosts/lb-1/install.sh; serves 8080
      spoil; refused plan/${step}
      mend; plan/${step}; grep -q master-2 /etc/haproxy/haproxy.cfg; serves 8080`,
    );
    expect(result).toMatchObject({ status: 0 });
  });

  it('can be on a new load balancer before the plan installs that host', async () => {
    const plan = planned(design(3), design(3, 3));
    const step = plan.find((file) => file.path.endsWith('hosts/lb-3/install.sh'))!.path;
    const result = await onBalancer(
      'lb-3',
      { ...inFolder('plan', plan), ...withUserFile, 'root/etc/haproxy/haproxy.cfg': defaults },
      `systemctl start haproxy; plan/${step}; serves 8404/alive; serves 8080`,
    );
    expect(result).toMatchObject({ status: 0 });
  });
});
