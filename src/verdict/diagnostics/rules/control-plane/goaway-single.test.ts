import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './goaway-single.ts';

const goawayOptions = (value: string) => ({
  apiServerOptions: [
    { name: 'profiling', value: 'false' },
    { name: 'goaway-chance', value },
  ],
});

const withGoawayChance = (value: string, masters = 3) =>
  topology().cluster(goawayOptions(value)).stacked(masters);

ruleTester(rule, {
  valid: [
    {
      name: 'several masters behind load balancers',
      topology: withGoawayChance('0.001').loadBalancers(2).vip('10.0.0.100'),
    },
    { name: 'several masters in a cloud', topology: withGoawayChance('0.001').cloudLoadBalancer() },
    { name: 'zero', topology: withGoawayChance('0', 1) },
    { name: 'not a number', topology: withGoawayChance('often', 1) },
    { name: 'not set', topology: topology().stacked(1) },
    { name: 'no master', topology: topology().cluster(goawayOptions('0.001')).workers(1) },
  ],
  invalid: [
    {
      name: 'one master behind load balancers',
      topology: withGoawayChance('0.001', 1).loadBalancers(2).vip('10.0.0.100'),
      diagnostics: [
        {
          messageId: 'oneMaster',
          severity: 'warning',
          targets: ['cluster'],
          data: { value: '0.001' },
        },
      ],
      fix: 'safe',
      fixed: ({ cluster }) =>
        expect(cluster.apiServerOptions).toEqual([{ name: 'profiling', value: 'false' }]),
    },
    {
      name: 'masters behind kube-vip, which does not balance',
      topology: withGoawayChance('0.02').kubeVip('10.0.0.100'),
      diagnostics: [{ messageId: 'noBalancer' }],
      fix: 'safe',
    },
  ],
});
