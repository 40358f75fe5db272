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
    { name: 'a DNS name on AWS', topology: behindCloudBalancer('aws', 'api.corp.example') },
    { name: 'an address on Google Cloud', topology: behindCloudBalancer('gcp', '') },
  ],
  invalid: [
    {
      name: 'an address on AWS',
      topology: behindCloudBalancer('aws', ''),
      diagnostics: [{ messageId: 'ip' }],
      fix: 'none',
    },
  ],
});
