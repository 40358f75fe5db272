import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './tcp-check.ts';

const tcp = { healthCheck: 'tcp' } as const;

ruleTester(rule, {
  valid: [
    { name: 'a check of /readyz', topology: topology().stacked(3).loadBalancers(2) },
    {
      name: 'masters that use all members of an external etcd',
      topology: topology().controlPlanes(3).externalEtcd(3).loadBalancers(2, tcp),
    },
    { name: 'one master', topology: topology().stacked(1).loadBalancers(2, tcp) },
    {
      name: 'two members, which tolerate no failure anyway',
      topology: topology().stacked(2).loadBalancers(2, tcp),
    },
  ],
  invalid: [
    {
      name: 'stacked masters behind a TCP check',
      topology: topology().stacked(3).loadBalancers(2, tcp).vip('10.0.0.100'),
      diagnostics: [
        {
          messageId: 'blind',
          severity: 'warning',
          targets: ['lb1'],
          data: { loadBalancer: 'lb-1', percent: 33 },
        },
        { messageId: 'blind', targets: ['lb2'] },
      ],
      fix: 'suggestion',
    },
    {
      name: 'NGINX, which has no other check',
      topology: topology()
        .stacked(3)
        .loadBalancers(1, { ...tcp, software: 'nginx' }),
      diagnostics: [{ messageId: 'blind', targets: ['lb1'] }],
      fix: 'suggestion',
    },
    {
      name: 'masters whose etcd may run anywhere',
      topology: topology()
        .stacked(3)
        .loadBalancers(1, tcp)
        .with(({ checks }) => {
          checks.unknown = [{ fact: 'etcd-placement' }];
        }),
      diagnostics: [{ messageId: 'unready', targets: ['lb1'], data: { percent: 33 } }],
      fix: 'suggestion',
    },
    {
      name: 'an API server that rejects checks without a certificate',
      topology: topology()
        .cluster({ apiServerOptions: [{ name: 'anonymous-auth', value: 'false' }] })
        .stacked(3)
        .loadBalancers(1, tcp),
      diagnostics: [{ messageId: 'closed', severity: 'info', targets: ['lb1'] }],
      fix: 'none',
    },
    {
      name: 'the proxy of an installer',
      topology: topology().cluster({ installer: 'rke2' }).stacked(3).nodeProxy(),
      diagnostics: [{ messageId: 'builtIn', severity: 'info' }],
      fix: 'none',
    },
  ],
});
