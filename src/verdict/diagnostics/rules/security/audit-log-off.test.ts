import { ruleTester } from '../../../../testing/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './audit-log-off.ts';

const design = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100');
const options = (...names: string[]) =>
  design().cluster({ apiServerOptions: names.map((name) => ({ name, value: '/etc/x' })) });

ruleTester(rule, {
  valid: [
    { name: 'an audit log', topology: design().cluster({ auditLog: true }) },
    { name: 'a policy of the user', topology: options('audit-policy-file', 'audit-log-path') },
    { name: 'a learning design', topology: design().profile('learning') },
    { name: 'a design without masters', topology: topology().loadBalancers(2) },
  ],
  invalid: [
    {
      name: 'a production design without an audit log',
      topology: design(),
      diagnostics: [{ messageId: 'off', severity: 'info', targets: ['cluster'] }],
      fix: 'suggestion',
    },
    {
      name: 'a log file without a policy',
      topology: options('audit-log-path'),
      diagnostics: [{ messageId: 'off' }],
      fix: 'suggestion',
    },
  ],
});
