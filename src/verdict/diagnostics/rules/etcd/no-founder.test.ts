import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './no-founder.ts';

const kubeVipDesign = () => topology().stacked(3).kubeVip('10.0.0.100');

ruleTester(rule, {
  valid: [{ name: 'a design without imported files', topology: kubeVipDesign() }],
  invalid: [
    {
      name: 'imported servers without a founder',
      topology: kubeVipDesign().with((design) => {
        Object.assign(design, { checks: { ...design.checks, unknown: [{ fact: 'founder' }] } });
      }),
      diagnostics: [{ messageId: 'none' }],
      fix: 'none',
    },
  ],
});
