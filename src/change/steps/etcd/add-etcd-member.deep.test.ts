import { expect, it } from 'vitest';
import { externalDesign, planWithTexts, stackedDesign } from '../../../testing/plans/planned.ts';

it('joins the existing cluster as a learner that is promoted later', () => {
  const steps = planWithTexts(externalDesign(3), externalDesign(5)).steps('add-etcd-member');
  expect(steps.map(({ title }) => title)).toEqual([
    'Add etcd member etcd-4',
    'Add etcd member etcd-5',
  ]);
  const run = steps[0]?.run ?? '';
  const order = ['=existing', 'install.sh', 'member add etcd-4 --learner', 'member promote'];
  expect(order.map((word) => run.indexOf(word)).toSorted((a, b) => a - b)).toEqual(
    order.map((word) => run.indexOf(word)),
  );
  // The new member must start with the current member list, because etcd compares it with the
  // cluster's.
  expect(run).toMatch(/member list[^]*name=etcd-4 && peers=.*\$name=https:\/\/10\.0\.0\.34:2380"/);
  // At the end, `etcd.env` must list all members again, because a restore builds the new cluster
  // from it.
  expect(run).toMatch(/member promote[^]*mv \S+etcd\.env\.final[^]*cat >\/etc\/etcd\/etcd\.env/);
});

it('opens the firewalls between members on masters and on separate hosts', () => {
  const [step] = planWithTexts(stackedDesign(3), externalDesign(3)).steps('add-etcd-member');
  expect(step?.run).toContain('inet k8s_ha_master masters4');
  expect(step?.run).toContain('10.0.0.21, 10.0.0.22, 10.0.0.23');
  const to = externalDesign(3);
  to.network.hostFirewall = false;
  expect(planWithTexts(stackedDesign(3), to).steps('add-etcd-member')[0]?.run).not.toContain('nft');
});

it('adds the member only after its host has all programs and files', () => {
  const [step] = planWithTexts(externalDesign(3), externalDesign(5)).steps('add-etcd-member');
  const order = ['install.sh', 'member add', 'start --no-block etcd', 'member promote'];
  const found = order.map((words) => step?.run.indexOf(words) ?? -1);
  expect(found).toEqual(found.toSorted((a, b) => a - b));
  // If the block is run again, it skips `member add` for a member that is already listed.
  expect(step?.run).toContain('{ [ -n "$id" ] || retry etcd_ctl member add');
  expect(step?.undo).toContain('{ [ -z "$id" ] || retry etcd_ctl member remove');
});
