import { expect, it } from 'vitest';
import { runToEnd } from '../../design/model/utils/run-to-end.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { buildDesignBundleInSteps } from '../design-bundle.ts';
import { hostsFragment, joinedHostsFragment } from '../kubernetes/node-settings.ts';
import { hostsScriptPath } from './hosts-script.ts';

const masters = () => topology().cluster({ endpoint: 'api.shop.corp' }).stacked(3).workers(1);

it.each([
  [joinedHostsFragment, masters().nodeProxy()],
  [hostsFragment, masters().loadBalancers(2).vip('10.0.0.100')],
])('checks /etc/hosts against %s, the last entries that the host gets', (fragment, builder) => {
  const design = withAddressesByName(builder.build());
  const { files } = runToEnd(buildDesignBundleInSteps(design, 'en', { download: 'configs' }));
  const script = files.find(({ path }) => path === `hosts/master-2${hostsScriptPath}`);
  expect(script?.content).toContain(`\nrefuse_other_address api.shop.corp ${fragment}\n`);
});
