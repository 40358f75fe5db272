/** A script changes nothing while a host, or its Kubernetes version, is not the one in the design. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Cluster, Topology } from '../../design/model/topology.ts';
import {
  expectExitStatus,
  installedHosts,
  shopDesign,
  type SimulatedHosts,
} from '../../testing/hosts/simulated-cluster.ts';
import { checkedPlan } from '../checked-plan.ts';
import { planBundle } from '../output/plan-bundle.ts';

function design(workers: number, settings: Partial<Cluster> = {}, masters = 3): Topology {
  const shop = shopDesign(masters, workers);
  return { ...shop, cluster: { ...shop.cluster, kubernetesVersion: '1.35.2', ...settings } };
}

function withHost(base: Topology, name: string, change: { name?: string; address?: string }) {
  const hosts = base.hosts.map((host) =>
    host.name === name
      ? { ...host, name: change.name ?? name, addresses: [change.address ?? host.addresses].flat() }
      : host,
  );
  return { ...base, hosts };
}

/** Unpacks a plan next to `hosts`, and switches its new hosts on. Returns a function that runs it. */
function planOn(hosts: SimulatedHosts, from: Topology, to: Topology, dead: string[] = []) {
  hosts.exportDesign(to);
  hosts.unpack('plan', planBundle(checkedPlan(from, to, { dead }), { from: 'a', to: 'b' }, 'en'));
  return (options = '', input = 'yes\n'.repeat(9)) =>
    hosts.run(`sh plan/change.sh ${options}`, { input });
}

const filesOn = (hosts: SimulatedHosts, ...more: string[]): string[] =>
  [...hosts.site.hosts.map(({ name }) => name), ...more].flatMap(hosts.filesOn);

const masters = ['master-1', 'master-2', 'master-3'];

function upgradeManually(hosts: SimulatedHosts, tag: string, names = masters): void {
  for (const name of names) {
    const file = `${name}/etc/kubernetes/manifests/kube-apiserver.yaml`;
    hosts.happen(file, hosts.read(file)?.replace(/(?<=kube-apiserver:).*/, tag));
  }
}

describe('a wrong address', () => {
  /** Target designs, each with a host that its plan changes. */
  const changes: readonly (readonly [Topology, string])[] = [
    [design(2), 'worker-2'],
    [design(0), 'worker-1'],
    [design(1, {}, 4), 'master-4'],
    [design(1, {}, 4), 'lb-2'],
    [design(1, { auditLog: true }), 'master-3'],
    [design(1, { kubernetesVersion: '1.35.3' }), 'worker-1'],
  ];

  type Case = [
    (typeof changes)[number],
    'other name' | 'no response' | 'other cluster',
    '' | '--from 2',
  ];

  it('stops every plan before it changes any host', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(...changes),
        fc.constantFrom('other name', 'no response', 'other cluster'),
        fc.constantFrom('', '--from 2'),
        ([target, name], problem, options) => {
          const hosts = installedHosts(design(1));
          const start = planOn(hosts, design(1), target);
          const isNode = hosts.read(`${name}/node`) !== undefined;
          fc.pre(problem !== 'other cluster' || isNode);
          if (problem === 'other name') {
            hosts.wipe(name);
            hosts.happen(`${name}/hostname`, 'billing-db\n');
          }
          if (problem === 'no response') hosts.happen(`${name}/off`);
          if (problem === 'other cluster')
            hosts.happen(`${name}/etc/kubernetes/pki/ca.crt`, 'BEGIN other');
          const before = filesOn(hosts, name);
          const said = expectExitStatus(1, start(options));
          expect(filesOn(hosts, name)).toEqual(before);
          expect(said).toContain(name);
          expect(said).toContain('create a new plan');
        },
      ),
      {
        numRuns: 10,
        endOnFailure: true,
        examples: [
          ...changes.map((change): Case => [change, 'other name', '']),
          [changes[0]!, 'no response', '--from 2'],
          [changes[1]!, 'no response', ''],
          [changes[4]!, 'other cluster', '--from 2'],
        ],
      },
    );
  });

  it('is found by --to 1, which does not need the new hosts to be on', () => {
    const hosts = installedHosts(design(1));
    const start = planOn(hosts, design(1), design(2));
    hosts.happen('worker-2/off');
    expect(expectExitStatus(0, start('--to 1'))).toContain('not verified them: worker-2.');
    hosts.forget('worker-2/off');
    hosts.happen('worker-2/hostname', 'billing-db\n');
    expect(expectExitStatus(1, start('--to 1'))).toMatch(
      /has worker-2 at 10\.0\.0\.\d+, but the server at that address is named billing-db/,
    );
  });

  it('is found if only the domain of the hostname differs', () => {
    const hosts = installedHosts(design(1));
    const name = 'worker-2.staging.example';
    const start = planOn(hosts, design(1), withHost(design(2), 'worker-2', { name }));
    hosts.happen(`${name}/hostname`, 'worker-2.prod.example\n');
    for (const { said } of [start(), hosts.setup()])
      expect(said).toContain('the server at that address is named worker-2.prod.example');
    expect(hosts.read(`${name}/packages`)).toBeUndefined();
  });

  it('is found on a host that responds only after the plan has begun, also by a rollback', () => {
    const hosts = installedHosts(design(1));
    const start = planOn(hosts, design(1), design(1), ['host-w1']);
    hosts.wipe('worker-1');
    hosts.happen('worker-1/hostname', 'billing-db\n');
    const before = hosts.filesOn('worker-1');
    // Like a host with a new SSH key, it responds only once the old key is forgotten.
    hosts.happen('worker-1/off');
    hosts.run(`echo 'rm -f "$HOSTS/worker-1/off"' >bin/ssh-keygen && /bin/chmod +x bin/ssh-keygen`);
    const said = expectExitStatus(1, start());
    expect(said).toMatch(/Remove the lost host worker-1[^]*is named billing-db/);
    const step = /Step (\d+): Add 1 worker/.exec(said)?.[1];
    expect(expectExitStatus(1, start(`--undo ${step}`, 'shop\n'))).toContain('billing-db');
    expect(hosts.filesOn('worker-1')).toEqual(before);
    hosts.forget('worker-1/hostname');
    expectExitStatus(0, start());
  });

  it('is not assumed for an old host whose name a new one takes', () => {
    const hosts = installedHosts(design(1));
    const start = planOn(
      hosts,
      design(1),
      withHost(design(1), 'worker-1', { address: '10.0.0.99' }),
    );
    expect(expectExitStatus(3, start())).toContain('worker-1 must now respond at 10.0.0.99');
  });

  it('is not assumed for a node that joined under another name than its hostname', () => {
    const hosts = installedHosts(design(1));
    const start = planOn(hosts, design(1), design(0));
    hosts.happen('worker-1/hostname', 'vm-4711\n');
    expectExitStatus(0, start());
    expect(hosts.read('worker-1/node')).toBeUndefined();
  });
});

it('asks before a plan takes a new host whose port is in use', () => {
  const hosts = installedHosts(design(1));
  const start = planOn(hosts, design(1), design(1, {}, 4));
  hosts.happen('master-4/proc/net/tcp', '0: 00000000:192B 00000000:0000 0A\n');
  const before = filesOn(hosts, 'master-4');
  expect(expectExitStatus(3, start())).toContain(
    'master-4: another process is listening on port 6443',
  );
  expect(filesOn(hosts, 'master-4')).toEqual(before);
});

it.each([
  ['worker-1', design(1), design(0)],
  ['master-4', design(0, {}, 4), design(0)],
])('names %s and asks, before a plan to an outdated target removes it', (name, from, target) => {
  const hosts = installedHosts(from);
  const said = expectExitStatus(3, planOn(hosts, from, target)('', ''));
  expect(said).toMatch(new RegExp(`drains and resets ${name}\\b.*\\nType “yes”`));
  expect(hosts.read(`${name}/node`)).toBeDefined();
});

describe('a cluster that was upgraded manually', () => {
  const edit = '--set cluster.kubernetesVersion=';

  it('stops every plan and setup.sh, which name both versions and the edit', async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom('1.35.2', '1.35'),
        fc.constantFrom('1.35.1', '1.35.7', '1.35.20', '1.36.2'),
        fc.constantFrom<Partial<Cluster>>({ auditLog: true }, { kubernetesVersion: '1.36.4' }, {}),
        fc.constantFrom('', '--from 2'),
        (kubernetesVersion, running, settings, options) => {
          const from = design(1, { kubernetesVersion });
          const hosts = installedHosts(from);
          upgradeManually(hosts, `v${running}`);
          const start = planOn(hosts, from, design(2, { kubernetesVersion, ...settings }));
          hosts.exportDesign(design(1, { kubernetesVersion }, 4));
          const before = filesOn(hosts, 'worker-2', 'master-4');
          for (const ran of [start(options), hosts.setup()]) {
            const said = expectExitStatus(2, ran);
            expect(said).toContain(`Kubernetes v${running} is running on ${masters.join()}`);
            expect(said).toContain(
              kubernetesVersion === '1.35' ? 'specifies v1.35.0' : 'specifies v1.35.2',
            );
            expect(said).toContain(edit + running);
          }
          expect(filesOn(hosts, 'worker-2', 'master-4')).toEqual(before);
        },
      ),
      {
        numRuns: 4,
        endOnFailure: true,
        examples: [
          ['1.35.2', '1.35.1', {}, ''],
          ['1.35.2', '1.35.20', { auditLog: true }, '--from 2'],
          ['1.35.2', '1.36.2', { kubernetesVersion: '1.36.4' }, ''],
          ['1.35', '1.35.7', {}, '--from 2'],
        ],
      },
    );
  });

  it('accepts both scripts without a question after that edit', () => {
    const hosts = installedHosts(design(1));
    const patched = { kubernetesVersion: '1.35.7' };
    upgradeManually(hosts, 'v1.35.7');
    const start = planOn(hosts, design(1, patched), design(1, { ...patched, auditLog: true }));
    expectExitStatus(0, start('--to 2', ''));

    const other = installedHosts(design(1));
    upgradeManually(other, 'v1.35.7');
    other.exportDesign(design(1, patched));
    expectExitStatus(0, other.setup());
    expect(other.read('master-1/etc/quorate/topology.json')).toContain('1.35.7');
  });

  it('stops if only some masters were upgraded, unless the design says so', () => {
    const hosts = installedHosts(design(1));
    upgradeManually(hosts, 'v1.35.7', ['master-1', 'master-2']);
    const mixed = (workers: number, kubernetesVersion: string, id: string, version: string) => {
      const base = design(workers, { kubernetesVersion });
      const components = base.components.map((each) =>
        each.kind === 'control-plane' && id.includes(each.id) ? { ...each, version } : each,
      );
      return { ...base, components };
    };
    const addWorker = (...words: [string, string, string]) =>
      planOn(hosts, mixed(1, ...words), mixed(2, ...words))('--to 1', 'shop\n');
    for (const words of [
      ['1.35.2', '', ''],
      ['1.35.7', '', ''],
      ['1.35.2', 'm1 m2', '1.35.7'],
    ] as [string, string, string][])
      expect(expectExitStatus(2, addWorker(...words))).toContain('v1.35.2 is running on master-3');
    expectExitStatus(0, addWorker('1.35.7', 'm3', '1.35.2'));
  });
});

it('resumes and rolls back an interrupted upgrade, but not after a manual one', () => {
  const hosts = installedHosts(design(1));
  const start = planOn(hosts, design(1), design(1, { kubernetesVersion: '1.35.3' }));
  const versions = () =>
    masters.map(
      (name) =>
        /v1\.\S+/.exec(
          hosts.read(`${name}/etc/kubernetes/manifests/kube-apiserver.yaml`) ?? '',
        )?.[0],
    );
  hosts.happen('master-2/upgrade-fails');
  expectExitStatus(1, start());
  expect(versions()).toEqual(['v1.35.3', 'v1.35.2', 'v1.35.2']);
  hosts.forget('master-2/upgrade-fails');

  upgradeManually(hosts, 'v1.35.7', ['master-3']);
  expect(expectExitStatus(2, start())).toContain('v1.35.7 is running on master-3');
  upgradeManually(hosts, 'v1.35.2', ['master-3']);
  expectExitStatus(0, start('--to 2'));
  expect(versions()).toEqual(['v1.35.3', 'v1.35.3', 'v1.35.3']);

  upgradeManually(hosts, 'v1.35.2');
  expectExitStatus(0, start('--undo 2', 'shop\nyes\nyes\n'));
  expectExitStatus(0, start('--to 2'));
});
