import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import type { Topology } from '../design/model/topology.ts';
import { hostFilesOf, importedDesign } from '../testing/imports/host-files.ts';
import { topology } from '../testing/topology-builder.ts';
import { judge } from '../verdict/judge/judge.ts';

/** Each host with its addresses and roles. */
function hostsIn(design: Topology | undefined): readonly string[] {
  return (design?.hosts ?? [])
    .map(({ id, name, addresses }) => {
      const kinds = design?.components.flatMap(({ host, kind }) => (host === id ? kind : []));
      return [name, ...addresses, ...(kinds?.toSorted() ?? [])].join(' ');
    })
    .toSorted();
}

const addressOf = (design: Topology, name: string): string =>
  design.hosts.find((host) => host.name === name)?.addresses[0] ?? '';

it.each(['master-1', 'master-2'])(
  'keeps the hosts apart if clients use %s itself',
  async (name) => {
    const cluster = () => topology().stacked(3).loadBalancers(1);
    const design = cluster()
      .cluster({ endpoint: addressOf(cluster().build(), name) })
      .build();
    expect(hostsIn(await importedDesign(hostFilesOf(design)))).toEqual(hostsIn(design));
  },
);

it.each(['master-9', 'lb-9'])('believes the join file of a worker named %s', async (name) => {
  const design = topology()
    .stacked(1)
    .workers(1)
    .with(({ hosts }) => void Object.assign(hosts.at(-1)!, { name }))
    .build();
  expect(hostsIn(await importedDesign(hostFilesOf(design)))).toEqual(hostsIn(design));
});

it('does not name a master after the API', async () => {
  const design = topology()
    .stacked(1)
    .cluster({ endpoint: 'api.bank.example' })
    .with(({ hosts }) => void Object.assign(hosts[0]!, { name: 'etcd-1' }))
    .build();
  const again = await importedDesign(hostFilesOf(design));
  expect(again?.hosts.map(({ name }) => name)).toEqual(['master-1']);
});

it('is not green next to kube-vip if load balancers came without their keepalived', async () => {
  const sound = topology().stacked(3).kubeVip('10.0.0.100');
  const balancers = topology().stacked(3).loadBalancers(2).vip('10.0.0.100');
  const [own, more] = [sound, balancers].map((each) => hostFilesOf(each.build()));
  const stateOf = async (files: typeof own = []) =>
    judge(indexTopology((await importedDesign(files))!)).state;
  expect(await stateOf(own)).toBe('survives');
  const haproxy = more?.filter(({ file }) => file.endsWith('haproxy.cfg')) ?? [];
  expect(await stateOf([...(own ?? []), ...haproxy])).not.toBe('survives');
});
