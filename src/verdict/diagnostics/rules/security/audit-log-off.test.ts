import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './audit-log-off.ts';

const vipDesign = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100');
const withApiFlags = (...names: string[]) =>
  vipDesign().cluster({ apiServerOptions: names.map((name) => ({ name, value: '/etc/x' })) });

ruleTester(rule, {
  valid: [
    { name: 'an audit log', topology: vipDesign().cluster({ auditLog: true }) },
    { name: 'a policy of the user', topology: withApiFlags('audit-policy-file', 'audit-log-path') },
    { name: 'a learning design', topology: vipDesign().profile('learning') },
    { name: 'a design without masters', topology: topology().loadBalancers(2) },
  ],
  invalid: [
    {
      name: 'a production design without an audit log',
      topology: vipDesign(),
      diagnostics: [{ messageId: 'off', severity: 'info', targets: ['cluster'] }],
      fix: 'suggestion',
    },
    {
      name: 'a log file without a policy',
      topology: withApiFlags('audit-log-path'),
      diagnostics: [{ messageId: 'off' }],
      fix: 'suggestion',
    },
  ],
});
