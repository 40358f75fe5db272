import { expect, it } from 'vitest';
import { verbatim } from '../../design/model/message.ts';
import { templateById } from '../../design/model/templates/registry.ts';
import {
  designFromPastedHosts,
  hostsAsLines,
  pasteHostList,
} from '../../testing/edits/pasted-rows.ts';
import { SwitchingUser } from '../../testing/edits/switching-user.ts';

const masters = (role: string) => [1, 2, 3].map((n) => `cp-${n},${role},10.0.0.2${n}`).join('\n');
const list = (...rows: string[]) => ['name,role,ip', ...rows].join('\n');

const withBalancers = (): SwitchingUser =>
  new SwitchingUser(
    designFromPastedHosts(
      list(masters('master'), 'lb-1,lb,10.0.0.11', 'lb-2,lb,10.0.0.12', 'api,vip,10.0.0.10'),
    ),
  );

it('keeps the load balancers of a pasted list that also names the installer', () => {
  const user = withBalancers();
  const balancers = [1, 2, 3].map((n) => `lb-${n},lb,10.0.0.5${n}`);
  const topology = pasteHostList(user.design, list(masters('rke2 server'), ...balancers));
  user.edit({ type: 'restore-version', topology, label: verbatim('Paste') });
  expect(user.option('installer')).toBe('rke2');
  user.choose('installer', 'kubeadm');
  expect(hostsAsLines(user.design)).toEqual(hostsAsLines(topology));
});

it('keeps the rest of a step that also switched the installer', () => {
  const user = new SwitchingUser(templateById('stacked-3-zones')!.build());
  user.edit((draft) => {
    draft.run({ type: 'update-settings', part: 'cluster', patch: { installer: 'k3s' } });
    draft.patch('etcdClusters', user.design.etcdClusters[0]!.id, { backupTarget: 's3://new' });
    draft.run({ type: 'add-note', text: 'agreed with the network team' });
  });
  user.choose('installer', 'kubeadm');
  expect(user.design.etcdClusters[0]!.backupTarget).toBe('s3://new');
  expect(user.design.notes).toHaveLength(1);
});

it('does not bring back a waiver that the user has deleted since', () => {
  const user = withBalancers();
  const setWaivers = (waivers: unknown[]): void =>
    user.edit({ type: 'update-settings', part: 'checks', patch: { waivers } });
  setWaivers([{ rule: 'etcd/prevote-off', severity: 'off', reason: 'agreed' }]);
  user.choose('front', 'kubeVip');
  setWaivers([]);
  user.choose('front', 'pair');
  expect(user.design.checks.waivers).toEqual([]);
});

it('restores the exact design after a long tour of options', () => {
  const user = withBalancers();
  const start = user.design;
  for (let left = 20; left > 0; left -= 1)
    for (const front of ['kubeVip', 'external']) user.choose('front', front);
  user.choose('front', 'pair');
  expect(user.design).toEqual(start);
});

it('puts a returning load balancer into a site that a master has moved to', () => {
  const rows = [
    'name,role,ip,site,hypervisor',
    ...[1, 2, 3].map((n) => `cp-${n},master,10.0.0.2${n},Aarhus,esx-${n}`),
    ...[1, 2].map((n) => `lb-${n},lb,10.0.0.1${n},Aarhus,esx-${n}`),
    'api,vip,10.0.0.10,,',
  ];
  const user = new SwitchingUser(designFromPastedHosts(rows.join('\n')));
  user.choose('front', 'kubeVip');
  user.edit((draft) => {
    const zone = draft.create({ type: 'add-failure-domain', kind: 'zone', name: 'Odense' });
    const failureDomain = draft.create({
      type: 'add-failure-domain',
      kind: 'hypervisor',
      name: 'esx-9',
      parent: zone,
    });
    draft.run({ type: 'move-host', host: user.host('cp-3').id, failureDomain });
  });
  user.choose('front', 'pair');
  const sites = hostsAsLines(user.design).flatMap((line) => /^lb-.* (\w+)$/.exec(line)?.[1] ?? []);
  expect(sites.toSorted()).toEqual(['Aarhus', 'Odense']);
});
