/** The install.sh of a plan on load balancers that already have configs. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildBundle } from '../../src/bundle/bundle.ts';
import { planChange } from '../../src/change/make-plan.ts';
import { planBundle } from '../../src/change/output/plan-bundle.ts';
import type { Topology } from '../../src/design/model/topology.ts';
import { planWithTexts, stackedDesign } from '../../src/testing/plans/planned.ts';
import { describeWith, inNetns } from './tools.ts';

const haproxy = '/etc/haproxy/haproxy.cfg';
const keepalived = '/etc/keepalived/keepalived.conf';

function configOf(design: Topology, file: string): string {
  const { files } = buildBundle(design, { language: 'en' });
  return files.find((each) => each.path === `hosts/lb-1${file}`)?.content ?? '';
}

/**
 * Runs `script` on the host `name`, which has `configs`. `$steps` are the install.sh of the plan for
 * that host. `attempt` prints the status, and `untouched` if /etc and the services are as before.
 */
async function onHost(
  [running, target]: readonly [Topology, Topology],
  name: string,
  configs: Record<string, string>,
  script: string,
) {
  const cwd = mkdtempSync(path.join(tmpdir(), 'quorate-in-use-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const plan = { ...planChange(running, target), running, problems: [] };
  const files = planBundle(plan, { from: 'a', to: 'b' }, 'en');
  for (const [file, text] of Object.entries({
    ...Object.fromEntries(files.map((each) => [each.path, each.content])),
    ...Object.fromEntries(Object.entries(configs).map(([at, config]) => [`root${at}`, config])),
    'bin/systemctl': '#!/bin/sh\ncase $1 in is-*) ;; *) echo "$*" >>/etc/calls ;; esac\n',
    'bin/uname': `#!/bin/sh\necho ${name}\n`,
    'bin/curl': '#!/bin/sh\n',
  })) {
    mkdirSync(path.dirname(path.join(cwd, file)), { recursive: true });
    writeFileSync(path.join(cwd, file), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  }
  const address = target.hosts.find((host) => host.name === name)?.addresses[0];
  const { stdout, stderr } = await inNetns(
    `set +e; PATH=$PWD/bin:$PATH steps=$(echo files-*/hosts/${name}/install.sh)
    state() { ls -R /etc; cat ${haproxy} ${keepalived} /etc/calls; }
    attempt() {
      before=$(state 2>&1); "$@" >&2; status=$?
      [ "$(state 2>&1)" != "$before" ] || status="$status untouched"; echo "$status"
    }
    ${script}`,
    {
      cwd,
      overlay: path.join(cwd, 'root'),
      interfaces: [{ name: 'eth0', addresses: [`${address}/24`] }],
    },
  );
  return { results: stdout.trim().split('\n'), said: stderr };
}

const third = [stackedDesign(3), stackedDesign(3, 3)] as const;
const otherCluster = configOf(third[0], haproxy).replaceAll('10.0.0.2', '10.7.0.2');

describeWith(['namespaces', 'haproxy', 'keepalived', 'nft'], 'a plan', () => {
  it.each([
    ['Quorate', otherCluster],
    ['an operator', otherCluster.replace(/^#.*/, '')],
  ])('leaves a new load balancer alone that %s set up for another cluster', async (_, config) => {
    const { results, said } = await onHost(
      third,
      'lb-3',
      { [haproxy]: config },
      'for option in --check-unused --dry-run "" --undo; do attempt $steps $option; done',
    );
    expect(results).toEqual(['1 untouched', '1 untouched', '1 untouched', '0 untouched']);
    expect(said).toMatch(/another cluster[^]*install\.sh --drop 10\.7\.0\.21,10\.7\.0\.22,10/);
  });

  it('checks a new load balancer before it asks for an edit, and changes nothing', async () => {
    const [step] = planWithTexts(...third).steps('add-load-balancer');
    expect(step?.run).toMatch(/--check-unused[^]*Update it yourself to match/);
    const unused = { [haproxy]: 'global\n daemon\n' };
    const { results } = await onHost(third, 'lb-3', unused, 'attempt $steps --check-unused');
    expect(results).toEqual(['0 untouched']);
  });

  it('takes a used load balancer after the confirmation, and can give it back', async () => {
    const { results, said } = await onHost(
      third,
      'lb-3',
      { [haproxy]: otherCluster },
      `attempt $steps --drop 10.7.0.21,10.7.0.22,10.7.0.23
      for option in --dry-run --check --undo; do grep -c 10.7.0 ${haproxy}; attempt $steps $option; done
      grep -c 10.7.0 ${haproxy}`,
    );
    expect({ results, said }).toMatchObject({
      results: ['0', '0', '0 untouched', '0', '0 untouched', '0', '0', '3'],
    });
  });

  it('asks nothing while it replaces every master', async () => {
    const running = stackedDesign(3);
    const target = JSON.parse(
      JSON.stringify(running)
        .replaceAll(/"(host-m|m|e|master-|etcd-)([123])"/g, '"$1$2$2"')
        .replaceAll('10.0.0.2', '10.0.0.3'),
    ) as Topology;
    const configs = { [haproxy]: configOf(running, haproxy) };
    const { results, said } = await onHost(
      [running, target],
      'lb-1',
      configs,
      `for step in $steps; do $step >&2 || echo failed; done; grep -o '10[.]0[.]0[.][0-9]*' ${haproxy}`,
    );
    expect({ results, said }).toMatchObject({ results: ['10.0.0.31', '10.0.0.32', '10.0.0.33'] });
  });

  it.each([
    ['in the file', 'vrrp_instance web {\n virtual_ipaddress {\n  10.0.0.91\n }\n}\n'],
    ['in an include', 'include conf.d/*.conf\n'],
  ])('does not replace a global VRRP version that an instance %s inherits', async (_, own) => {
    const earlier = configOf(third[0], keepalived)
      .replace(/^ +version 3\n/m, '')
      .replace('global_defs {\n', '$& vrrp_version 3\n');
    const { results, said } = await onHost(
      third,
      'lb-1',
      { [keepalived]: earlier + own },
      `$steps >&2; echo $?; grep -c vrrp_version ${keepalived}`,
    );
    expect(results).toEqual(['1', '1']);
    expect(said).toContain('edit it yourself');
  });
});
