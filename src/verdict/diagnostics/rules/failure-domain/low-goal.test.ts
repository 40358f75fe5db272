import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './low-goal.ts';

const withMasters = (count: number) => topology().stacked(count).kubeVip('10.0.0.100');

ruleTester(rule, {
  valid: [
    { name: 'the default goal', topology: withMasters(3) },
    { name: 'a lab with one master', topology: withMasters(1).profile('learning') },
  ],
  invalid: [
    {
      name: 'a lab that has grown to three masters',
      topology: withMasters(3).profile('learning'),
      diagnostics: [{ messageId: 'low', severity: 'info' }],
      fix: 'suggestion',
      fixed: ({ checks }) => expect(checks.profile).toBe('production'),
    },
  ],
});
