import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './cloud-address.ts';

const behindCloudBalancer = (provider: 'aws' | 'gcp', endpoint: string) =>
  topology()
    .zones(3)
    .stacked(3)
    .cloudLoadBalancer(provider)
    .cluster({ endpoint })
    .with(({ endpoints }) => void Object.assign(endpoints[0]!, { address: '10.0.0.100' }));

ruleTester(rule, {
  valid: [
    {
      name: 'a DNS name for a running cluster on AWS',
      topology: behindCloudBalancer('aws', 'api.corp.example').with(
        ({ checks }) => (checks.running = true),
      ),
    },
    { name: 'an address on Google Cloud', topology: behindCloudBalancer('gcp', '') },
  ],
  invalid: [
    {
      name: 'an address on AWS',
      topology: behindCloudBalancer('aws', ''),
      diagnostics: [{ messageId: 'ip' }],
      fix: 'none',
    },
    {
      name: 'a DNS name on AWS, which the nodes would resolve to the address',
      topology: behindCloudBalancer('aws', 'api.corp.example'),
      diagnostics: [{ messageId: 'pinned' }],
      fix: 'suggestion',
    },
  ],
});
