import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { FaultKind } from '../../../../design/model/provenance/faults.ts';
import {
  hostFaults,
  loadBalancerFaults,
  vipFaults,
} from '../../../../design/model/schema/faults.ts';
import { rule } from './imported-fault.ts';

const soundDesign = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100');

const warnings: readonly FaultKind[] = [
  'masters-unchecked',
  'open-statistics',
  'check-unknown',
  'not-in-certificate',
];

/**
 * Builds a design with faults of `kinds` on the host, load balancer or VIP with the ID `element`.
 */
const withFault = (element: string, ...kinds: readonly FaultKind[]) =>
  soundDesign().with(({ hosts, components, endpoints }) => {
    const found = [...hosts, ...components, ...endpoints].find(({ id }) => id === element);
    Object.assign(found ?? {}, {
      faults: kinds.map((kind) => ({
        kind,
        place: 'lb1/file:3',
        about: kind.startsWith('program-') ? 'etcd' : 'x',
      })),
    });
  });

const invalidCase = (element: string, kind: FaultKind) => ({
  name: kind,
  topology: withFault(element, kind),
  diagnostics: [
    {
      messageId: kind,
      severity: warnings.includes(kind) ? ('warning' as const) : ('error' as const),
      targets: [element],
    },
  ],
  fix: 'suggestion' as const,
});

ruleTester(rule, {
  valid: [{ name: 'a design without imported files', topology: soundDesign() }],
  invalid: [
    ...hostFaults.map((kind) =>
      invalidCase(kind === 'haproxy-rejects' ? 'host-lb1' : 'host-m1', kind),
    ),
    ...loadBalancerFaults.map((kind) => invalidCase('lb1', kind)),
    ...vipFaults.map((kind) => invalidCase('vip', kind)),
    ...(
      [
        ['shared-ipvs', 'warning'],
        ['unused-by-nodes', 'warning'],
        ['lease-through-vip', 'error'],
        ['lease-through-service', 'warning'],
      ] as const
    ).map(([kind, severity]) => ({
      name: kind,
      topology: topology()
        .stacked(3)
        .kubeVip('10.0.0.100')
        .with(({ endpoints }) => {
          Object.assign(endpoints[0] ?? {}, {
            faults: [{ kind, place: 'config.yaml:3', about: '10.0.0.100/32' }],
          });
        }),
      diagnostics: [{ messageId: kind, severity }],
      fix: 'suggestion' as const,
    })),
    {
      name: 'problems of two elements',
      topology: withFault('lb1', 'masters-down').with(({ endpoints }) => {
        Object.assign(endpoints[0] ?? {}, {
          faults: [{ kind: 'vrrp-differs', place: 'lb1/file:3' }],
        });
      }),
      diagnostics: [
        { messageId: 'masters-down', targets: ['lb1'] },
        { messageId: 'vrrp-differs', targets: ['vip'] },
      ],
      fix: 'suggestion',
    },
    {
      name: 'several problems of one VIP, as one for each kind',
      topology: withFault('vip', 'vrrp-differs', 'vrrp-differs', 'check-unknown'),
      diagnostics: [{ messageId: 'vrrp-differs' }, { messageId: 'check-unknown' }],
      fix: 'suggestion',
    },
  ],
});
