import type { Cluster } from '../../../../design/model/topology.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './same-cloud-zone.ts';

const labelled = (environment: Cluster['environment'], ...labels: string[]) =>
  topology()
    .cluster({ environment })
    .zones(3)
    .stacked(3)
    .with(({ failureDomains }) => {
      for (const [at, zone] of failureDomains.filter(({ kind }) => kind === 'zone').entries())
        zone.nodeLabel = labels[at] ?? zone.name;
    });

ruleTester(rule, {
  valid: [
    { name: 'three names', topology: labelled('aws', 'eu-west-1a', 'eu-west-1b', 'eu-west-1c') },
    { name: 'own sites with one label', topology: labelled('on-premises', 'fra', 'fra') },
    { name: 'a label that names no zone of the provider', topology: labelled('aws', 'a', 'a') },
  ],
  invalid: [
    {
      name: 'two zones with one name of AWS',
      topology: labelled('aws', 'eu-west-1a', 'eu-west-1a', 'eu-west-1c'),
      diagnostics: [{ messageId: 'same', severity: 'error', targets: ['zone-a', 'zone-b'] }],
      fix: 'none',
    },
  ],
});
