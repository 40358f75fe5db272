import { expect, it } from 'vitest';
import type { InstallerId } from '../../../design/model/installer.ts';
import { tell } from '../../../testing/tell-scenario.ts';
import { topology, TopologyBuilder } from '../../../testing/topology-builder.ts';

const by = (installer: InstallerId) => topology().cluster({ installer }).stacked(3).workers(2);
const told = (builder: TopologyBuilder, ...failed: string[]): string =>
  JSON.stringify(tell(builder, { failed }));

it('keeps the nodes of k3s working without the endpoint', () => {
  const behindOne = (installer: InstallerId) =>
    told(by(installer).loadBalancers(1, { healthCheck: 'tcp' }), 'host-lb1');
  expect(behindOne('k3s')).toContain('The nodes keep working');
  expect(behindOne('k3s')).not.toContain('NotReady');
  expect(behindOne('talos')).toMatch(/NotReady.*on which KubePrism is turned on/);
  expect(behindOne('kubeadm')).toContain('NotReady');
});

it('does not promise that kube-vip leaves a stopped server of RKE2', () => {
  const [stopped] = tell(by('rke2').kubeVip('10.0.0.100'), { failed: ['m1:kube-apiserver'] });
  expect(stopped?.moves).toEqual([]);
  expect(stopped?.interrupted.join()).toContain('until you stop it');
  expect(tell(by('rke2').kubeVip('10.0.0.100'), { failed: ['host-m1'] })[0]?.moves).toHaveLength(1);
});

it('gives built-in programs no times of others', () => {
  expect(told(by('talos').kubeVip('10.0.0.100'), 'host-m1')).toMatch(
    /Talos moves .* not known how long/,
  );
  expect(told(by('k3s').nodeProxy(), 'host-m1')).toContain('not known how long requests');
});
