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
    { name: 'the zones 1, 2 and 3 of Azure', topology: labelled('azure', '1', '2', '3') },
    {
      name: 'zone 1 in two regions',
      topology: labelled('azure', '1', '1', '3')
        .domain('region', 'north')
        .with(({ failureDomains }) => {
          failureDomains.find(({ id }) => id === 'zone-b')!.parent = 'north';
        }),
    },
  ],
  invalid: [
    {
      name: 'two zones with one name of AWS',
      topology: labelled('aws', 'eu-west-1a', 'eu-west-1a', 'eu-west-1c'),
      diagnostics: [{ messageId: 'same', severity: 'error', targets: ['zone-a', 'zone-b'] }],
      fix: 'none',
    },
    {
      name: 'zone 1 of Azure twice in one region',
      topology: labelled('azure', '1', '1', '3'),
      diagnostics: [{ messageId: 'same', severity: 'error', targets: ['zone-a', 'zone-b'] }],
      fix: 'none',
    },
  ],
});
