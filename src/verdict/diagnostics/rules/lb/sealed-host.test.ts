import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import type { InstallerId } from '../../../../design/model/control-plane/installer.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './sealed-host.ts';

const oneMasterDesign = (installer: InstallerId) => topology().cluster({ installer }).stacked(1);

ruleTester(rule, {
  valid: [
    {
      name: 'load balancers on their own hosts',
      topology: oneMasterDesign('talos').loadBalancers(2),
    },
    { name: 'masters of k3s', topology: oneMasterDesign('k3s').loadBalancersOnMasters() },
  ],
  invalid: [
    {
      name: 'a load balancer on a master of Talos',
      topology: oneMasterDesign('talos').loadBalancersOnMasters().vip('10.0.0.100'),
      diagnostics: [{ messageId: 'sealed' }],
      fix: 'suggestion',
    },
  ],
});
