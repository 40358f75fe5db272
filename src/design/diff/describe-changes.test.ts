import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { commandLabel } from '../commands/labels/describe-command.ts';
import { renderMessage } from '../model/message.ts';
import { describeChanges } from './describe-changes.ts';
import { describeDiff } from './describe-diff.ts';
import { diffTopologies } from './diff-topologies.ts';
import { listChanges } from './list-changes.ts';
import { markPlaceholders } from '../../testing/designs/placeholders.ts';

it.each([
  ['k3s', true],
  ['talos', false],
  ['k0s', false],
] as const)('a new VIP on the masters of %s is called kube-vip: %s', (installer, isKubeVip) => {
  const masters = () => topology().cluster({ installer }).stacked(3);
  const [before, after] = [masters().build(), masters().kubeVip('10.0.0.10').build()];
  const said = [
    describeChanges(listChanges(before, after), before, after)[0]!.event!,
    describeDiff(diffTopologies(before, after), before, after)[0]!.title,
    commandLabel(before, { type: 'add-endpoint', kind: 'kube-vip' }),
  ];
  for (const each of said)
    expect(renderMessage(each, 'en').includes('kube-vip address')).toBe(isKubeVip);
});

it.each([
  ['10.0.0.10', 'none (clients still use 10.0.0.10)'],
  ['k8s.corp.io', 'none'],
])('clearing the API’s name %s next to the VIP 10.0.0.10 gives “%s”', (endpoint, said) => {
  const design = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.10');
  const before = design().cluster({ endpoint }).build();
  const after = design().cluster({ endpoint: '' }).build();
  const [change] = describeDiff(diffTopologies(before, after), before, after);
  expect(renderMessage(change!.details[0]!, 'en')).toBe(
    `DNS name of the API: ${endpoint} → ${said}`,
  );
});

it.each([
  [['eth0'], 'eth0 (placeholder) → ens192'],
  [[], 'eth0 → ens192'],
])('with the examples %j, a new interface gives “%s”', (examples, said) => {
  const design = () => topology().stacked(1);
  const before = design()
    .with((design) => markPlaceholders(design, examples))
    .build();
  const after = design()
    .with(({ hosts }) => (hosts[0]!.interface = 'ens192'))
    .build();
  const [change] = describeDiff(diffTopologies(before, after), before, after);
  expect(renderMessage(change!.details[0]!, 'en')).toContain(`: ${said}`);
});
