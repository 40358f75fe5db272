import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { hostsForPlan, type HostOrigin } from '../../testing/hosts/plan-hosts.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';

interface Shape {
  readonly masters?: number;
  readonly balancers?: number;
  readonly software?: 'haproxy' | 'nginx';
  /** With 0, a DNS name replaces the VIP. */
  readonly routerId?: number;
  readonly httpProxy?: string;
}

function designOfShape({
  masters = 1,
  balancers = 2,
  software = 'haproxy',
  routerId = 51,
  httpProxy = '',
}: Shape): Topology {
  const hosts = topology()
    .cluster({ endpoint: 'api.example', httpProxy })
    .stacked(masters)
    .loadBalancers(balancers, { software });
  const front =
    routerId === 0
      ? hosts.dnsName(['lb1', 'lb2'].slice(0, balancers))
      : hosts.vip('10.0.0.100', { virtualRouterId: routerId });
  const design = withAddressesByName(front.build());
  for (const host of design.hosts) host.interface = 'ens3';
  return design;
}

const httpProxy = 'http://proxy.example:3128';
const shapes: fc.Arbitrary<Shape> = fc.record({
  masters: fc.constantFrom(1, 2),
  balancers: fc.constantFrom(1, 2),
  software: fc.constantFrom('haproxy', 'nginx'),
  routerId: fc.constantFrom(51, 77, 0),
  httpProxy: fc.constantFrom('', httpProxy),
});
const origins = fc.constantFrom<HostOrigin>('quorate', 'handwritten', 'extended', 'copied');

const changedKeys = (a: Record<string, string>, b: Record<string, string>): string[] =>
  Object.keys({ ...a, ...b }).filter((key) => a[key] !== b[key]);

it('a step changes only what it names, and its rollback leaves files and services as they were', async () => {
  const reached = countCases(10);
  await fc.assert(
    fc.property(shapes, shapes, origins, (from, to, origin) => {
      const hosts = hostsForPlan(designOfShape(from), designOfShape(to), origin);
      const start = hosts.state();
      const done = hosts.plan.steps.map((step) => {
        const before = hosts.state();
        expect(hosts.carryOut([...step.run, ...step.check])).toBeUndefined();
        const changed = changedKeys(before, hosts.state()).filter(
          (key) => !/ \/(?:running|enabled)\//.test(key),
        );
        const named = step.changes.flatMap(({ host, files, services }) =>
          [...files, ...services].map((name) => `${host} ${name}`),
        );
        expect(
          [...changed, ...hosts.takeTouchedServices()].filter((each) => !named.includes(each)),
        ).toEqual([]);
        if (changed.length > 0) reached(step);
        return { step, before };
      });
      const operators = changedKeys(start, hosts.state()).filter(
        (key) =>
          origin !== 'quorate' &&
          origin !== 'copied' &&
          key in start &&
          /haproxy|nginx|keepalived/.test(key),
      );
      expect(operators).toEqual([]);
      const existing = designOfShape(from).hosts.map(({ name }) => name);
      const turnedOn = changedKeys(start, hosts.state()).filter(
        (key) => /firewall|timer/.test(key) && existing.includes(key.split(' ')[0] ?? ''),
      );
      expect(origin === 'handwritten' ? turnedOn : []).toEqual([]);
      const started = turnedOn.filter((key) => / \/(?:running|enabled)\//.test(key));
      expect(origin === 'copied' ? started : []).toEqual([]);
      for (const { step, before } of done.toReversed()) {
        expect(hosts.carryOut(step.undo)).toBeUndefined();
        expect(changedKeys(before, hosts.state())).toEqual([]);
      }
    }),
    {
      numRuns: 6,
      endOnFailure: true,
      examples: [
        [{}, { masters: 2, httpProxy }, 'quorate'],
        [{}, { software: 'nginx', routerId: 77 }, 'quorate'],
        [{ routerId: 0 }, {}, 'handwritten'],
        [{ routerId: 0 }, { masters: 2 }, 'copied'],
        [{}, { routerId: 0, balancers: 1 }, 'extended'],
      ],
    },
  );
});

it('waits for the line of a new master in a handwritten config, and installs little else', () => {
  const hosts = hostsForPlan(
    designOfShape({ balancers: 1 }),
    designOfShape({ balancers: 1, masters: 2 }),
    'handwritten',
  );
  const { run = [], undo = [] } = hosts.plan.steps[1] ?? {};
  const commands = run.filter((item) => 'commands' in item);
  const config = '/etc/haproxy/haproxy.cfg';
  const first = 'listen api\n  server a 10.0.0.21:6443 check\n';
  const before = hosts.state();
  hosts.write('lb-1', config, `${first}# server b 10.0.0.22:6443 check\n`);
  expect(hosts.carryOut(commands)).toMatch(/^\+ +server \S+ 10\.0\.0\.22:6443$/m);
  hosts.write('lb-1', config, `${first}  server b 10.0.0.22:6443\n`);
  expect(hosts.carryOut(commands)).toContain('lacks the option check');
  hosts.write('lb-1', config, `${first}  server b 10.0.0.22:6443 check\n`);
  expect(hosts.carryOut(commands)).toBeUndefined();
  expect(changedKeys(before, hosts.state()).toSorted()).toEqual([
    `lb-1 ${config}`,
    'master-1 /etc/kubernetes/kubeadm/init.yaml',
    'master-1 /etc/kubernetes/kubeadm/join-values.sh',
  ]);
  expect(hosts.takeTouchedServices()).toEqual(['lb-1 haproxy']);
  expect(hosts.carryOut(undo.filter((item) => 'commands' in item))).toContain(
    'still has 10.0.0.22',
  );
});

it('asks before it gives up a VIP, stops its own keepalived, and removes an HTTP proxy', () => {
  const hosts = hostsForPlan(
    designOfShape({ httpProxy }),
    designOfShape({ routerId: 0 }),
    'quorate',
  );
  const { steps } = hosts.plan;
  const present = () =>
    Object.keys(hosts.state()).filter((key) => /running\/keepalived|http-proxy/.test(key));
  expect(present()).toContain('lb-2 /running/keepalived');
  expect(hosts.carryOut(steps.flatMap(({ run }) => run))).toBeUndefined();
  expect(present()).toEqual([]);
  expect(hosts.takeTouchedServices()).toContain('master-1 containerd');
  expect(steps.filter(({ asksFirst }) => asksFirst)).toMatchObject([{ kind: 'remove-endpoint' }]);
});
