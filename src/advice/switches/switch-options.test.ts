import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { topology } from '../../testing/topology-builder.ts';
import { planSwitchOption } from './switch-options.ts';

const index = indexTopology(
  topology().loadBalancers(2).controlPlanes(3).externalEtcd(3).vip('10.0.0.100').build(),
);

it('says what an option removes, before and afterwards', () => {
  const clusters = [...index.clusters.keys()];
  const { effects, notice, worse } = planSwitchOption(index, [], 'placement', 'stacked', clusters)!;
  expect(renderMessage(effects!, 'en')).toBe(
    'Removes the hosts etcd-1, etcd-2, etcd-3. You can switch back later.',
  );
  expect(renderMessage(notice!, 'en')).toBe(
    'Removed the hosts etcd-1, etcd-2, etcd-3. You can switch back later.',
  );
  expect(worse).toBeUndefined();
});

it('gives no verdict for an option that leaves it as it is', () => {
  const stacked = indexTopology(topology().loadBalancers(2).stacked(3).vip('10.0.0.100').build());
  for (const installer of ['k3s', 'rke2', 'other'])
    expect(planSwitchOption(stacked, [], 'installer', installer, [])?.worse).toBeUndefined();
});

it('gives the verdict of an option that makes it worse', () => {
  const { worse } = planSwitchOption(index, [], 'environment', 'aws', [])!;
  expect(worse?.colour).toBe('red');
  expect(renderMessage(worse!.sentence, 'en')).toContain('VIP');
});
