import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { Cluster } from '../../../../design/model/topology.ts';
import { rule } from './leader-elect-off.ts';

const withSettings = (cluster: Partial<Cluster>, masters = 3) =>
  topology().cluster(cluster).stacked(masters).loadBalancers(2).vip('10.0.0.100');

const leaderElectFlags = (...values: string[]) =>
  values.map((value) => ({ name: 'leader-elect', value }));

ruleTester(rule, {
  valid: [
    { name: 'not set', topology: withSettings({}) },
    {
      name: 'leader election on',
      topology: withSettings({ controllerManagerOptions: leaderElectFlags('true') }),
    },
    {
      name: 'a later flag that turns it on',
      topology: withSettings({ schedulerOptions: leaderElectFlags('false', 'true') }),
    },
    {
      name: 'one master',
      topology: withSettings({ schedulerOptions: leaderElectFlags('false') }, 1),
    },
    {
      name: 'no flags at all',
      topology: withSettings({ schedulerOptions: leaderElectFlags('never') }),
    },
    {
      name: 'a flag of the API server',
      topology: withSettings({ apiServerOptions: leaderElectFlags('false') }),
    },
  ],
  invalid: [
    {
      name: 'controller managers',
      topology: withSettings({
        controllerManagerOptions: [
          { name: 'profiling', value: 'false' },
          ...leaderElectFlags('false'),
        ],
      }),
      diagnostics: [
        {
          messageId: 'manager',
          severity: 'error',
          targets: ['cluster', 'm1', 'm2', 'm3'],
          data: { value: 'false', masters: 3 },
        },
      ],
      fix: 'safe',
      fixed: ({ cluster }) =>
        expect(cluster.controllerManagerOptions).toEqual([{ name: 'profiling', value: 'false' }]),
    },
    {
      name: 'both programs',
      topology: withSettings(
        {
          controllerManagerOptions: leaderElectFlags('F'),
          schedulerOptions: leaderElectFlags('true', '0'),
        },
        2,
      ),
      diagnostics: [{ messageId: 'manager' }, { messageId: 'scheduler', data: { value: '0' } }],
      fix: 'safe',
    },
  ],
});
