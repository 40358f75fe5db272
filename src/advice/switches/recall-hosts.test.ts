import { expect, it } from 'vitest';
import { setAddress, SwitchingUser, withNginx } from '../../testing/edits/switching-user.ts';
import { topology } from '../../testing/topology-builder.ts';
import { isPlaceholderIn, listedPlaceholders } from '../../testing/designs/placeholders.ts';

it('only suggests a name and address for a host whose own were typed again', () => {
  const user = withNginx();
  const [address = ''] = user.host('lb-1').addresses;
  user.edit({ type: 'rename', id: user.host('lb-1').id, name: 'edge' });
  user.choose('front', 'kubeVip');
  setAddress(user, 'worker-1', address);
  const { id } = user.host('worker-1');
  user.edit({ type: 'rename', id, name: 'edge' });
  expect(user.choose('front', 'pair').join()).toContain('Suggests a new name or address for lb-1,');
  expect(user.host('edge')).toMatchObject({ id, addresses: [address] });
  expect(isPlaceholderIn(user.design, address)).toBe(false);
  expect(isPlaceholderIn(user.design, user.host('lb-1').addresses[0]!)).toBe(true);
});

it('only suggests returning addresses in a network that all hosts have left', () => {
  const user = withNginx();
  user.choose('placement', 'stacked');
  setAddress(user, 'master-1', '10.9.0.1');
  user.choose('placement', 'external');
  expect(isPlaceholderIn(user.design, user.host('etcd-1').addresses[0]!)).toBe(false);
  user.choose('placement', 'stacked');
  for (const [at, { name }] of user.design.hosts.entries())
    setAddress(user, name, `10.9.0.${at + 1}`);
  expect(user.choose('placement', 'external').join()).toContain('for etcd-1, etcd-2, etcd-3,');
  expect(isPlaceholderIn(user.design, user.host('etcd-1').addresses[0]!)).toBe(true);
});

it('suggests returning examples again in the network that was typed since', () => {
  const user = new SwitchingUser(topology().stacked(3).kubeVip('10.0.0.100').build());
  user.choose('placement', 'external');
  user.choose('placement', 'stacked');
  for (const at of [1, 2, 3]) setAddress(user, `master-${at}`, `10.9.0.${at}`);
  expect(user.choose('placement', 'external').join()).toContain('Suggests a new');
  const [address = ''] = user.design.hosts.at(-1)!.addresses;
  expect([address.startsWith('10.9.0.'), isPlaceholderIn(user.design, address)]).toEqual([
    true,
    true,
  ]);
});

it('gives a returning host the location and note of its appliance', () => {
  const drawn = topology().zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100').build();
  const user = new SwitchingUser({ ...drawn, notes: [{ id: 'n', text: 'Old', on: 'host-lb1' }] });
  user.choose('front', 'external');
  const device = `${user.design.endpoints[0]!.id}:device-1`;
  user.edit({ type: 'move-host', host: device, failureDomain: 'zone-c' });
  user.edit({ type: 'update-note', id: user.design.notes![0]!.id, text: 'New' });
  user.choose('front', 'pair');
  expect(user.host('lb-1')).toMatchObject({
    failureDomain: 'zone-c',
    addresses: drawn.hosts[0]!.addresses,
  });
  expect(user.design.notes).toMatchObject([{ text: 'New' }]);
});

it('keeps a returning suggestion a suggestion', () => {
  const user = new SwitchingUser(topology().stacked(3).kubeVip('10.0.0.100').build());
  user.choose('placement', 'external');
  const examples = listedPlaceholders(user.design);
  user.choose('placement', 'stacked');
  setAddress(user, 'master-1', '10.0.0.201');
  user.choose('placement', 'external');
  expect(examples).not.toHaveLength(0);
  expect(listedPlaceholders(user.design)).toEqual(examples);
});

it('gives a host another name if its earlier one names a zone that is gone', () => {
  const design = topology()
    .zones(3)
    .loadBalancers(2, { in: ['zone-a', 'zone-c'] })
    .stacked(3);
  const user = new SwitchingUser(design.vip('10.0.0.100').build());
  for (const letter of 'abc')
    user.edit({ type: 'rename', id: `zone-${letter}`, name: `eu-west-1${letter}` });
  user.edit({ type: 'rename', id: user.host('lb-2').id, name: 'edge-1c' });
  user.choose('front', 'kubeVip');
  user.edit({ type: 'remove', ids: ['zone-c'] });
  expect(user.choose('front', 'pair').join()).toContain('Suggests a new name');
  expect(user.host('edge-1c')).toBeUndefined();
});
