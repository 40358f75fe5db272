import { expect, it } from 'vitest';
import { planNetworkMove } from '../../design/commands/elements/move-network.ts';
import { shrinkLayer } from '../../design/commands/layers/shrink.ts';
import { growLayer, growMastersTo } from '../../design/commands/layers/grow.ts';
import { verbatim } from '../../design/model/message.ts';
import { templateById } from '../../design/model/templates/registry.ts';
import { setAddress, SwitchingUser, withNginx } from '../../testing/edits/switching-user.ts';
import { topology } from '../../testing/topology-builder.ts';
import { problemsOf } from '../../verdict/diagnostics/run.ts';

const back = 'Restores your previous values for this option';

const canReturn = 'You can switch back later';

function setCluster(user: SwitchingUser, patch: Record<string, unknown>): void {
  user.edit({ type: 'update-settings', part: 'cluster', patch });
}

it('returns etcd’s hosts, and keeps the edits and switches in between', () => {
  const user = withNginx();
  const etcd = user.host('etcd-2');
  expect(user.choose('placement', 'stacked')).toEqual([
    'Removes the hosts etcd-1, etcd-2, etcd-3',
    canReturn,
  ]);
  setAddress(user, 'worker-1', '10.0.0.201');
  user.choose('installer', 'kubeasz');
  expect(user.choose('placement', 'external')).toEqual([
    back,
    'Adds the hosts etcd-1, etcd-2, etcd-3',
  ]);
  expect(user.host('etcd-2')).toEqual({ ...etcd, id: expect.any(String) });
  expect(user.host('worker-1').addresses).toEqual(['10.0.0.201']);
  expect(user.design.cluster.installer).toBe('kubeasz');
});

it('names the settings that an appliance drops, and returns them', () => {
  const user = withNginx();
  const start = user.design;
  expect(user.choose('front', 'external').join('. ')).toMatch(/9443 to 6443.*NGINX.*77/);
  user.choose('front', 'pair');
  expect(user.design).toEqual(start);
});

it('keeps the later edits of a VIP and its software when the load balancers leave the masters', () => {
  const user = withNginx();
  user.choose('front', 'onMasters');
  const edited = { address: '10.0.0.200', virtualRouterId: 88 };
  user.edit((draft) => draft.patch('endpoints', user.design.endpoints[0]!.id, edited));
  user.choose('software', 'haproxy');
  expect(user.choose('front', 'pair')).toEqual([back, 'Adds the hosts lb-1, lb-2']);
  expect(user.design.endpoints).toMatchObject([edited]);
  expect(user.index.loadBalancers).toMatchObject([
    { software: 'haproxy' },
    { software: 'haproxy' },
  ]);
});

it.each(['onMasters', 'kubeVip'])(
  'keeps a typed VIP that does not fit %s, and reports it',
  (other) => {
    const user = withNginx();
    const setVip = (address: string): void =>
      user.edit((draft) => draft.patch('endpoints', user.design.endpoints[0]!.id, { address }));
    const isReported = (address: string): boolean =>
      problemsOf(user.index).some(
        (each) => each.severity !== 'info' && JSON.stringify(each.data).includes(address),
      );
    for (const at of [1, 2]) setAddress(user, `lb-${at}`, `10.7.0.${at}`);
    setVip('10.7.0.100');
    expect(isReported('10.7.0.100')).toBe(false);
    user.choose('front', other);
    expect(user.design.endpoints).toMatchObject([{ address: '10.7.0.100' }]);
    expect(isReported('10.7.0.100')).toBe(true);
    setVip('10.0.0.200');
    user.choose('front', 'pair');
    expect(user.design.endpoints).toMatchObject([{ address: '10.0.0.200' }]);
    expect(user.host('lb-1').addresses).toEqual(['10.7.0.1']);
    expect(isReported('10.0.0.200')).toBe(true);
  },
);

it('promises no way back in a design with several endpoints', () => {
  const user = withNginx();
  user.edit({ type: 'add-endpoint', kind: 'dns' });
  expect(user.choose('front', 'kubeVip')).not.toContain(canReturn);
});

it('promises no way back without an undo history', () => {
  const user = withNginx();
  user.choose('placement', 'stacked');
  expect(new SwitchingUser(user.design).choose('placement', 'external')).not.toContain(back);
});

it('gives a new endpoint the load balancers or the VIP of an earlier one', () => {
  const user = withNginx();
  const balancer = user.host('lb-2');
  user.choose('front', 'nodeProxy');
  expect(user.choose('front', 'dns')).not.toContain(back);
  expect(user.host('lb-2')).toEqual({ ...balancer, id: expect.any(String) });
  expect(user.index.loadBalancers).toMatchObject([{ software: 'nginx' }, { software: 'nginx' }]);
  user.choose('front', 'kubeVip');
  expect(user.design.endpoints).toMatchObject([{ kind: 'kube-vip', address: '10.0.0.100' }]);
});

it('keeps a master that came in one step with a switch', () => {
  const user = withNginx();
  user.choose('front', 'kubeVip');
  const other = new SwitchingUser(user.design);
  other.choose('front', 'dnsMasters');
  other.edit((draft) => growLayer(draft, 'control-plane'));
  user.edit({ type: 'restore-version', topology: other.design, label: { text: { en: 'Paste' } } });
  user.choose('front', 'pair');
  expect(user.index.controlPlanes).toHaveLength(4);
});

it('connects a later master to the returning load balancers and VIP', () => {
  const user = withNginx();
  user.choose('front', 'kubeVip');
  user.choose('front', 'nodeProxy');
  user.edit((draft) => growLayer(draft, 'control-plane'));
  user.choose('front', 'kubeVip');
  expect(user.design.endpoints[0]?.['members']).toHaveLength(4);
  user.choose('front', 'pair');
  for (const { id } of user.index.loadBalancers)
    expect(user.index.linksFrom.get(id)).toHaveLength(4);
});

it('keeps an address that was typed for the other endpoint, if the earlier one had none', () => {
  const user = new SwitchingUser(topology().stacked(3).loadBalancers(2).vip('').build());
  user.choose('front', 'kubeVip');
  const { id } = user.design.endpoints[0]!;
  user.edit((draft) => draft.patch('endpoints', id, { address: '10.0.0.200' }));
  user.choose('front', 'pair');
  expect(user.design.endpoints).toMatchObject([{ kind: 'vip', address: '10.0.0.200' }]);
});

it('returns the API port that an installer has changed, and adapts a later one', () => {
  const user = withNginx();
  setCluster(user, { apiServerPort: 8443 });
  expect(user.choose('installer', 'rke2')).toContain(
    'Changes the API server port from 8443 to 6443',
  );
  user.choose('installer', 'kubeadm');
  expect(user.design.cluster.apiServerPort).toBe(8443);
  setCluster(user, { apiServerPort: 7443 });
  expect(user.choose('installer', 'rke2')).toContain(
    'Changes the API server port from 7443 to 6443',
  );
});

it('leaves external etcd on the masters if a master was added since', () => {
  const user = new SwitchingUser(topology().stacked(3).kubeVip('10.0.0.100').build());
  const { id } = user.design.etcdClusters[0]!;
  user.edit((draft) => {
    draft.patch('etcdClusters', id, { placement: 'external' });
    for (const master of draft.index.controlPlanes)
      draft.run({ type: 'connect', from: master.id, to: id });
  });
  user.choose('placement', 'stacked');
  user.edit((draft) => growLayer(draft, 'control-plane'));
  expect(user.choose('placement', 'external')).toEqual([back]);
  expect(user.index.linksTo.get(id)).toHaveLength(4);
});

it('leaves a later master outside a VIP that the switch does not change', () => {
  const user = new SwitchingUser(topology().stacked(3).kubeVip('10.0.0.100').build());
  const { id, members } = user.design.endpoints[0]!;
  user.choose('installer', 'k3s');
  user.edit((draft) => growLayer(draft, 'control-plane'));
  user.edit((draft) => draft.patch('endpoints', id, { members }));
  expect(user.choose('installer', 'kubeadm')).toContain(back);
  expect(user.design.endpoints).toMatchObject([{ members }]);
});

it('keeps the API address that was typed last', () => {
  const user = new SwitchingUser(
    topology().stacked(3).loadBalancersOnMasters().vip('10.0.0.100').build(),
  );
  user.choose('front', 'kubeVip');
  user.edit((draft) =>
    draft.patch('endpoints', user.design.endpoints[0]!.id, { address: '10.0.0.200' }),
  );
  user.choose('front', 'onMasters');
  expect(user.design.endpoints).toMatchObject([{ address: '10.0.0.200' }]);
});

it.each(['kubeVip', 'nodeProxy'])(
  'keeps the host numbers in a subnet that moved under %s',
  (other) => {
    const user = withNginx();
    const moved = ['lb-1', 'lb-2'].map((name) =>
      user.host(name).addresses[0]!.replace('10.0.0', '10.8.0'),
    );
    user.choose('front', other);
    user.edit(planNetworkMove(user.index, '10.0.0.0/24', '10.8.0.0/24').command);
    user.choose('front', 'pair');
    expect(['lb-1', 'lb-2'].flatMap((name) => user.host(name).addresses)).toEqual(moved);
    expect(user.design.endpoints).toMatchObject([{ address: '10.8.0.100', virtualRouterId: 77 }]);
  },
);

it('returns as many etcd hosts as the design has members by now', () => {
  const user = new SwitchingUser(topology().zones(3).stacked(3).kubeVip('10.0.0.100').build());
  user.edit((draft) => growMastersTo(draft, 7));
  user.choose('placement', 'external');
  user.choose('placement', 'stacked');
  user.edit((draft) => shrinkLayer(draft, draft.index.controlPlanes, 4));
  user.choose('placement', 'external');
  expect(user.design.hosts).toHaveLength(6);
});

it.each([
  [3, 5],
  [5, 3],
])('returns %i masters with %i etcd hosts after another edit', (masters, members) => {
  const start = topology()
    .controlPlanes(masters)
    .externalEtcd(members)
    .kubeVip('10.0.0.100')
    .build();
  const user = new SwitchingUser(start);
  user.choose('placement', 'stacked');
  setCluster(user, { clusterName: 'later' });
  user.choose('placement', 'external');
  const valuesOf = ({ hosts }: typeof start) =>
    hosts.map(({ name, addresses }) => `${name} ${addresses}`).toSorted();
  expect(valuesOf(user.design)).toEqual(valuesOf(start));
  expect(user.index.controlPlanes).toHaveLength(masters);
});

it('gives load balancers to the option that is named after them', () => {
  const user = new SwitchingUser(templateById('stacked-3-zones')!.build());
  for (const { host } of user.index.loadBalancers) user.edit({ type: 'remove', ids: [host] });
  user.choose('front', 'kubeVip');
  expect(user.choose('front', 'pair')).not.toContain(back);
  expect(user.index.loadBalancers).toHaveLength(2);
});

it('gives returning load balancers the software that was chosen last', () => {
  const user = withNginx();
  user.choose('front', 'onMasters');
  for (const software of ['haproxy', 'nginx', 'haproxy']) user.choose('software', software);
  user.choose('front', 'kubeVip');
  user.choose('front', 'pair');
  expect(user.index.loadBalancers.map(({ software }) => software)).toEqual(['haproxy', 'haproxy']);
});

it('keeps an API port that was typed under another installer', () => {
  const user = withNginx();
  setCluster(user, { apiServerPort: 8443 });
  user.choose('installer', 'k3s');
  setCluster(user, { apiServerPort: 7443 });
  user.choose('installer', 'kubeadm');
  expect(user.design.cluster.apiServerPort).toBe(7443);
});

it('keeps an edit that came in one step with a switch', () => {
  const user = withNginx();
  const other = new SwitchingUser(user.design);
  other.choose('front', 'kubeVip');
  setCluster(other, { clusterName: 'later' });
  user.edit({ type: 'restore-version', topology: other.design, label: verbatim('Paste') });
  user.choose('front', 'pair');
  expect(user.design.cluster.clusterName).toBe('later');
});

it('keeps the DNS name of an appliance as the API’s name once the address is an IP address', () => {
  const user = new SwitchingUser(topology().stacked(3).externalLoadBalancer([]).build());
  const setApi = (address: string): void =>
    user.edit((draft) => draft.patch('endpoints', user.design.endpoints[0]!.id, { address }));
  setCluster(user, { endpoint: '' });
  setApi('api.corp.test');
  user.choose('front', 'kubeVip');
  setApi('10.0.0.200');
  user.choose('front', 'external');
  expect(user.design.cluster.endpoint).toBe('api.corp.test');
  expect(user.design.endpoints).toMatchObject([{ address: '10.0.0.200' }]);
});

it('names the waivers, scenario steps and positions that do not return', () => {
  const user = withNginx();
  const [first, second] = user.index.loadBalancers;
  const waivers = [first!, second!].map(({ id, name }) => ({
    rule: 'lb/nginx-passive',
    element: id,
    severity: 'off',
    reason: `Known for ${name}`,
  }));
  user.edit((draft) => {
    draft.run({ type: 'rename', id: first!.host, name: 'edge' });
    draft.run({ type: 'update-settings', part: 'checks', patch: { waivers } });
  });
  user.design = {
    ...user.design,
    layout: { [first!.host]: { x: 5, y: 5 } },
    scenarios: [
      { id: 'drill', name: 'Drill', steps: [{ action: 'fail', targets: [first!.host] }] },
    ],
  };
  expect(user.choose('front', 'kubeVip')).toContain('Deletes 2 waivers');
  user.edit({ type: 'rename', id: user.host('worker-1').id, name: 'edge' });
  expect(user.choose('front', 'pair')).toContain(
    'Does not restore 1 waiver, the steps deleted from saved scenarios, the host positions that you set manually',
  );
  expect(user.design.checks.waivers).toEqual([
    { ...waivers[1], element: user.index.loadBalancers[1]!.id },
  ]);
});

it('returns the provider of a stored load balancer that differs from the environment', () => {
  const start = topology().stacked(3).cloudLoadBalancer().build();
  const user = new SwitchingUser(start);
  user.choose('environment', 'other');
  setCluster(user, { clusterName: 'later' });
  user.choose('environment', 'on-premises');
  expect(user.design.endpoints).toMatchObject([{ provider: 'aws' }]);
});

it.each([
  ['k8s.corp.test', 'k8s.corp.test'],
  ['api-12ab.elb.eu-west-1.amazonaws.com', ''],
])('turns a cloud load balancer’s address %s into the DNS name “%s”', (address, name) => {
  const user = new SwitchingUser(templateById('cloud-3-zones')!.build());
  setCluster(user, { endpoint: '' });
  user.edit((draft) => draft.patch('endpoints', user.design.endpoints[0]!.id, { address }));
  user.choose('front', 'dnsMasters');
  expect(user.design.cluster.endpoint).toBe(name);
  setCluster(user, { clusterName: 'later' });
  user.choose('front', 'cloud');
  expect([user.design.cluster.endpoint, user.design.endpoints[0]?.['address']]).toEqual([
    '',
    address,
  ]);
});
