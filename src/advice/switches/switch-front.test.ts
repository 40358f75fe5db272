import { expect, it } from 'vitest';
import { SwitchingUser } from '../../testing/edits/switching-user.ts';
import { topology } from '../../testing/topology-builder.ts';

it('keeps the names, locations and notes of load balancers that become appliances', () => {
  const drawn = topology().zones(2).loadBalancers(2).stacked(3).vip('10.0.0.100').build();
  const user = new SwitchingUser({
    ...drawn,
    notes: [{ id: 'n', text: 'Rented', on: 'host-lb2' }],
  });
  user.choose('front', 'external');
  const { endpoints, notes } = user.design;
  const devices = drawn.hosts
    .slice(0, 2)
    .map(({ name, failureDomain }) => ({ name, failureDomain }));
  expect(endpoints).toMatchObject([{ kind: 'external-lb', address: '10.0.0.100', devices }]);
  expect(notes).toMatchObject([{ text: 'Rented', on: expect.stringContaining(endpoints[0]!.id) }]);
});

it('moves load balancers onto the masters and off them with their settings', () => {
  const settings = { software: 'nginx', healthCheck: 'tcp', port: 9443 } as const;
  const user = new SwitchingUser(
    topology()
      .loadBalancers(2, settings)
      .stacked(3)
      .vip('10.0.0.100', { virtualRouterId: 77 })
      .build(),
  );
  expect(user.choose('front', 'onMasters')).toEqual([
    'Removes the hosts lb-1, lb-2',
    'You can switch back later',
  ]);
  expect(user.index.loadBalancers).toMatchObject([settings, settings, settings]);
  expect(user.index.loadBalancers.map(({ priority }) => priority)).toEqual([110, 100, 90]);
  const reopened = new SwitchingUser(user.design);
  expect(reopened.choose('front', 'pair')).toEqual([expect.stringMatching(/^Adds the hosts /)]);
  expect(reopened.index.loadBalancers).toMatchObject([settings, settings]);
  expect(reopened.design.endpoints).toMatchObject([{ address: '10.0.0.100', virtualRouterId: 77 }]);
});
