import { expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import {
  designWithInstaller,
  withTcpChecks,
} from '../../testing/generators/arbitrary-installer.ts';
import { stackedDesign, planWithTexts, withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { checkedPlan } from '../checked-plan.ts';
import { planBundle } from '../output/plan-bundle.ts';

const rke2Design = (masters: number) =>
  designWithInstaller('rke2', withTcpChecks(stackedDesign(masters)));

it('keeps the order of the steps, and calls the commands untested', () => {
  const { plan, titles, steps } = planWithTexts(rke2Design(3), rke2Design(5));
  expect(titles).toEqual(planWithTexts(stackedDesign(3), stackedDesign(5)).titles);
  expect(renderMessage(plan.notes[0]!, 'en')).toMatch(/^Installer: RKE2\..* has not tested them/);
  expect(steps('add-master')[0]?.run).toContain('sh tools/copy.sh --keys master-4');
  expect(steps('install-files')[0]?.run).toContain('files-1/hosts/lb-1');
});

it('comes with the files of the load balancers, but with no script', () => {
  const files = planBundle(checkedPlan(rke2Design(3), rke2Design(5)), { from: 'a', to: 'b' }, 'en');
  const paths = files.map(({ path }) => path);
  expect(paths).toContain('files-1/hosts/lb-1/etc/haproxy/haproxy.cfg');
  expect(paths.filter((path) => !path.includes('/'))).toEqual(['PLAN.md']);
  expect(files[0]?.content).not.toContain('change.sh');
});

it('has no steps from one installer to another', () => {
  const { plan, obstacles } = planWithTexts(stackedDesign(3), rke2Design(5));
  expect(plan.steps).toEqual([]);
  expect(obstacles).toEqual([expect.stringContaining('kubeadm, but the target design uses RKE2')]);
  expect(
    planWithTexts(stackedDesign(3), designWithInstaller('kubeadm', stackedDesign(3))).obstacles,
  ).toEqual([]);
});

it('names the proxy on each node, and no address that its nodes do not use', () => {
  const nodes = () =>
    topology().cluster({ installer: 'kubespray', endpoint: '' }).stacked(3).workers(1);
  const [from, to] = [nodes().nodeProxy(), nodes().externalLoadBalancer()];
  expect(
    planWithTexts(withAddressesByName(from.build()), withAddressesByName(to.build())).titles,
  ).toContain('Move clients from proxy on each node to 10.0.0.100:6443');
});
