import { expect, it } from 'vitest';
import { installedHosts, saidWith, shopDesign } from '../testing/simulated-cluster.ts';
import { checkedPlan } from './checked-plan.ts';
import { planBundle } from './plan-bundle.ts';

it('keeps its progress and the new design on the masters, and is not done with a node gone', () => {
  const [from, to] = [shopDesign(3, 1), shopDesign(3, 2)];
  const hosts = installedHosts(from);
  const files = planBundle(checkedPlan(from, to), { from: 'a', to: 'b' }, 'en');
  for (const folder of ['here', 'elsewhere']) hosts.unpack(folder, files);
  hosts.exportDesign(to);
  saidWith(0, hosts.run('sh here/change.sh --to 2'));
  expect(saidWith(2, hosts.setup())).toContain('A plan has begun');
  expect(saidWith(0, hosts.run('sh elsewhere/change.sh'))).toMatch(/^Step 2: .*\n.*nothing to do/);
  expect(hosts.read('master-2/etc/quorate/topology.json')).toContain('worker-2');
  expect(saidWith(0, hosts.setup())).not.toContain('being installed');
  hosts.forget('worker-2/node');
  expect(saidWith(1, hosts.run('sh here/change.sh'))).toContain('no node/worker-2');
});
