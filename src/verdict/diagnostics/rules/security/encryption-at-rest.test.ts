import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './encryption-at-rest.ts';

const vipDesign = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100');
const own = { name: 'encryption-provider-config', value: '/etc/x.yaml' };

ruleTester(rule, {
  valid: [
    { name: 'encrypted Secrets', topology: vipDesign().cluster({ encryptSecrets: true }) },
    { name: 'a file of the user', topology: vipDesign().cluster({ apiServerOptions: [own] }) },
    { name: 'a learning design', topology: vipDesign().profile('learning') },
    { name: 'a design without masters', topology: topology().loadBalancers(2) },
  ],
  invalid: [
    {
      name: 'a production design without encryption',
      topology: vipDesign(),
      diagnostics: [{ messageId: 'plain', severity: 'info', targets: ['cluster'] }],
      fix: 'suggestion',
    },
  ],
});
