import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './no-node-label.ts';

const zonesNamed = (name: string, nodeLabel?: string) =>
  topology()
    .zones(3)
    .stacked(3)
    .with(({ failureDomains }) => {
      const zone = failureDomains.find(({ kind }) => kind === 'zone');
      Object.assign(zone ?? {}, { name }, nodeLabel && { nodeLabel });
    });

ruleTester(rule, {
  valid: [
    { name: 'names that give labels', topology: zonesNamed('fra') },
    { name: 'an entered label', topology: zonesNamed('亦庄', 'yizhuang') },
  ],
  invalid: [
    {
      name: 'a zone whose name has no Latin letters',
      topology: zonesNamed('亦庄'),
      diagnostics: [{ messageId: 'missing', severity: 'info', targets: ['zone-a'] }],
      fix: 'none',
    },
  ],
});
