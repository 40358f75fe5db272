import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { arbitraryDesign } from '../../testing/generators/arbitrary-design.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { simulatedHosts } from '../../testing/hosts/simulated-hosts.ts';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';
import { buildDesignBundle } from '../design-bundle.ts';

type Hosts = ReturnType<typeof simulatedHosts>;

function simulatedHostsFor(design: Topology): Hosts {
  const hosts = simulatedHosts(design);
  onTestFinished(hosts.remove);
  return hosts;
}

const endpoints: Record<string, (builder: TopologyBuilder, vip: string) => TopologyBuilder> = {
  vip: (builder, vip) =>
    builder.loadBalancers(2).vip(vip, { authentication: true, vrrpVersion: 2 }),
  'vip on the masters': (builder, vip) =>
    builder.loadBalancersOnMasters().vip(vip, { check: 'api-server' }),
  'kube-vip': (builder, vip) => builder.kubeVip(vip),
  'cloud-lb': (builder) => builder.cloudLoadBalancer(),
  'external-lb': (builder) => builder.externalLoadBalancer(),
  'node-proxy': (builder) => builder.nodeProxy(),
  dns: (builder) =>
    builder.with((design) => {
      design.endpoints.push({ id: 'dns', kind: 'dns', name: 'api.example.internal' });
      design.links.push({ id: 'd', kind: 'forwards', from: 'dns', to: 'm1', mode: 'active' });
    }),
  gslb: (builder) => builder.dnsName(['m1'], { name: 'api.example.internal', healthChecks: true }),
  direct: (builder) => builder,
};

interface Shape {
  readonly endpoint: string;
  readonly external: boolean;
  readonly family: 'IPv4' | 'IPv6' | 'both';
  readonly masters: number;
  readonly workers: number;
  readonly sudo: boolean;
}

function designOf({ endpoint, external, family, masters, workers, sudo }: Shape): Topology {
  const bare = topology().cluster(sudo ? { sshUser: 'ops', sshJumpHost: 'jump' } : {});
  const nodes = external ? bare.controlPlanes(masters).externalEtcd(3) : bare.stacked(masters);
  const vip = family === 'IPv6' ? 'fd00::100' : '10.0.0.100';
  const design = withAddressesByName(
    (endpoints[endpoint]?.(nodes.workers(workers), vip) ?? nodes).build(),
  );
  if (family === 'IPv4') return design;
  const both = (four: readonly string[], six: string) => [...(family === 'both' ? four : []), six];
  for (const host of design.hosts) {
    host.addresses = both(host.addresses, `fd00::${host.addresses[0]?.split('.')[3]}`);
  }
  design.cluster.podSubnets = both(design.cluster.podSubnets, 'fd00:10:244::/56');
  design.cluster.serviceSubnets = both(design.cluster.serviceSubnets, 'fd00:10:96::/112');
  return design;
}

/**
 * Runs some steps of `setup.sh`. If one stops for a manual task (status 3), simulates that task and
 * goes on there, once for each step.
 */
function runWithManualTasks(
  hosts: Hosts,
  from: string,
  to: string,
  isResumed = false,
): ReturnType<Hosts['setup']> {
  const ran = hosts.setup(['--from', from, '--to', to]);
  const last = ran.said.match(/(?<=^Step )\d+(?=:)/gm)?.at(-1) ?? from;
  if (ran.status !== 3 || (isResumed && last === from)) return ran;
  const isPlugin = /network plugin/.test(ran.said.split('Your turn:')[1] ?? '');
  for (const fact of isPlugin ? ['network'] : ['dns', 'outside']) hosts.happen(`cluster/${fact}`);
  return runWithManualTasks(hosts, last, to, true);
}

const families = ['IPv4', 'IPv6', 'both'] as const;
const sizes: Record<string, Partial<Shape>> = {
  vip: { masters: 3, workers: 2 },
  'cloud-lb': { workers: 0 },
};
/** Covers every kind of endpoint, and each IP family with stacked and external etcd. */
const shapes = Object.keys(endpoints).map((endpoint, at): Shape => ({
  endpoint,
  external: at % 2 === 1 && at < 6,
  family: families[at % 3] ?? 'IPv4',
  masters: 2,
  workers: 1,
  sudo: at % 4 === 0,
  ...sizes[endpoint],
}));

/** The commands of steps whose check has failed before them. Designs have many steps in common. */
const knownSteps = new Set<string>();

it.each(shapes)('each check fails before its step and passes after it: %j', (shape) => {
  const hosts = simulatedHostsFor(designOf(shape));
  let from = 0;
  const runUpTo = (to: number): void => {
    const ran = runWithManualTasks(hosts, `${from}`, `${to}`);
    expect(ran).toEqual({ ...ran, status: 0 });
    from = to + 1;
  };
  const script = readFileSync(path.join(hosts.folder, 'setup.sh'), 'utf8');
  const [, ...bodies] = script.split(/^(?:step_\d+|procedures)\(\) \{$/m);
  for (const { number, title, looks } of hosts.steps) {
    const [body = ''] = bodies[Number(number)]?.split(/^step \d+ /m) ?? [];
    expect(body).toContain('commands check');
    if (looks || knownSteps.has(body)) continue;
    knownSteps.add(body);
    runUpTo(Number(number) - 1);
    const { status } = hosts.setup(['--check', number]);
    expect({ title, status }).toEqual({ title, status: 1 });
  }
  runUpTo(hosts.steps.length - 1);
  const { status, said } = hosts.setup();
  expect({ status, said }).toEqual({ status: 0, said });
  const { controlPlanes, workers } = hosts.site;
  expect(said.match(/^\S+(?= Ready$)/gm)).toEqual(
    [...controlPlanes, ...workers].map(({ name }) => name),
  );
  const kubeconfig = path.join(hosts.folder, 'kubeconfig');
  expect(readFileSync(kubeconfig, 'utf8')).toBe('kind: Config\n');
  expect(statSync(kubeconfig).mode & 0o777).toBe(0o600);
});

const usual: Shape = {
  endpoint: 'vip',
  external: false,
  family: 'IPv4',
  masters: 2,
  workers: 2,
  sudo: false,
};

it.each([
  ['worker-2', 'packages', 'containerd'],
  ['lb-2', 'balancer', 'Load balancers'],
  ['lb-2', 'vrrp', 'Load balancers'],
  ['etcd-3', 'member', 'External etcd'],
  ['master-2', 'master', 'Add master master-2'],
  ['master-2', 'stacked', 'Add master master-2'],
  ['worker-2', 'node', 'Workers'],
  ['master-2', 'backup', 'Backup'],
  ['worker-1', 'pod', 'Test pods'],
  ['master-1', 'token', 'Clean up'],
])('stops if %s only pretends “%s”, at the step %s', (host, action, title) => {
  const hosts = simulatedHostsFor(designOf({ ...usual, external: action === 'member' }));
  const { status, said } = hosts.setup([], { lazy: [host, action] });
  expect({ status, said }).toEqual({ status: 1, said });
  expect(said.match(/^Step \d+: .*/gm)?.at(-1)).toContain(title);
});

it('stops before Terraform if the API has the name of an existing cloud load balancer', () => {
  const address = 'shop-api-0a1b.elb.eu-west-1.amazonaws.com';
  const design = topology().stacked(3).cloudLoadBalancer('aws', { address }).build();
  const hosts = simulatedHostsFor(withAddressesByName(design));
  const stopped = hosts.setup();
  expect(stopped).toEqual({ ...stopped, status: 3 });
  expect(stopped.said).toMatch(/Your turn:\s+The provider assigned the name \S+ to[^]*--from/);
  expect(hosts.setup(['--check', '1']).status).toBe(1);
  for (const fact of ['dns', 'outside']) hosts.happen(`cluster/${fact}`);
  const skipped = hosts.setup(['--from', '2']);
  expect(skipped).toEqual({ ...skipped, status: 0 });
});

it('names the host of a broken connection during kubeadm init, and goes on there', () => {
  const hosts = simulatedHostsFor(designOf(usual));
  hosts.happen('master-1/breaks');
  const broken = hosts.setup();
  expect(broken.status).toBe(1);
  expect(broken.said).toMatch(/^ +\d+:\d\d {2}master-1: Creating the cluster/m);
  expect(broken.said).toMatch(
    /connection failed, but is working again now\.\nStep \d+ has failed on master-1\.\nThe full output.*\n.*resume with/,
  );
  const { status, said } = hosts.setup();
  expect({ status, said }).toEqual({ status: 0, said });
  expect(said).not.toMatch(/lb-1: \w+ing files|Creating the cluster/);
  expect(said).toContain('worker-1,worker-2');
});

it('does not wait for the network team if the load balancer is there', () => {
  const hosts = simulatedHostsFor(designOf({ ...usual, endpoint: 'external-lb' }));
  for (const fact of ['dns', 'outside']) hosts.happen(`cluster/${fact}`);
  expect(hosts.setup(['--to', '1']).status).toBe(0);
});

it('refuses a design with errors', () => {
  const errorsOf = (design: Topology): string | undefined => {
    const { files } = buildDesignBundle(design, 'en');
    const script = files.find((file) => file.path === 'setup.sh')?.content ?? '';
    return /^has_errors <<'EOF'\n(.*?)^EOF/ms.exec(script)?.[1];
  };
  const design = withAddressesByName(
    topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build(),
  );
  expect(errorsOf(design)).toBeUndefined();
  const apart = structuredClone(design);
  apart.hosts.push(
    ...topology()
      .host('alone')
      .build()
      .hosts.map((host) => ({ ...host, id: 'alone', addresses: ['10.0.0.77'] })),
  );
  const member = apart.components.find(({ kind }) => kind === 'etcd');
  if (member !== undefined) member.host = 'alone';
  // kubeadm runs stacked members only on masters, so this one would never start.
  expect(errorsOf(apart)).toContain('on a host without a master');
  const twice = structuredClone(design);
  for (const host of twice.hosts.slice(0, 2)) host.addresses = ['10.0.0.21'];
  expect(errorsOf(twice)).toContain('10.0.0.21');
});

it('has commands that check each step, in any design', async () => {
  await fc.assert(
    fc.property(arbitraryDesign, (design) => {
      const { files } = buildBundle(design, { language: 'en' });
      const script = files.find((file) => file.path === 'setup.sh')?.content ?? '';
      const steps = script.split(/^(?=step \d+ )/m).slice(1);
      const unchecked = steps.filter((step) => !/^commands check /m.test(step));
      expect(/^has_errors <</m.test(script) ? [] : unchecked).toEqual([]);
    }),
    { numRuns: 15 },
  );
});
