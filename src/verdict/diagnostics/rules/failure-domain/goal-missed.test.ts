import type { Topology } from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './goal-missed.ts';

const soundDesign = (masters = 3) => topology().stacked(masters).kubeVip('10.0.0.100');
const setGoal = (goal: NonNullable<Topology['checks']['goal']>) => (design: Topology) => {
  design.checks.goal = goal;
};

ruleTester(rule, {
  valid: [
    { name: 'the goal of the profile', topology: soundDesign() },
    { name: 'two hosts of five', topology: soundDesign(5).with(setGoal({ hosts: 2, zones: 0 })) },
    { name: 'a sketch', topology: topology().controlPlanes(1) },
  ],
  invalid: [
    {
      name: 'two hosts of three',
      topology: soundDesign().with(setGoal({ hosts: 2, zones: 0 })),
      diagnostics: [
        { messageId: 'named', severity: 'error', data: { lost: 'master-1 and master-2' } },
      ],
      fix: 'none',
    },
    {
      name: 'a host while a zone is down',
      topology: topology()
        .zones(3)
        .stacked(3)
        .kubeVip('10.0.0.100')
        .with(setGoal({ hosts: 1, zones: 1, hostToo: true })),
      diagnostics: [{ messageId: 'several' }],
      fix: 'none',
    },
    {
      name: 'one of two racks',
      topology: topology()
        .domain('rack', 'r1')
        .domain('rack', 'r2')
        .stacked(3, { in: ['r1', 'r2'] })
        .kubeVip('10.0.0.100')
        .with(setGoal({ hosts: 1, zones: 1, kind: 'rack' })),
      diagnostics: [{ messageId: 'single' }],
      fix: 'none',
    },
    {
      name: 'a zone, although that of a master is unknown',
      topology: topology()
        .zones(3)
        .stacked(3)
        .kubeVip('10.0.0.100')
        .profile('multi-zone')
        .with(({ hosts }) => delete hosts[2]?.failureDomain),
      diagnostics: [{ messageId: 'unknown', severity: 'error', data: { hosts: 'master-3' } }],
      fix: 'none',
    },
    {
      name: 'a zone, although the design has none',
      topology: soundDesign().profile('multi-zone'),
      diagnostics: [{ messageId: 'unplaced' }],
      fix: 'none',
    },
  ],
});
