import { expect, it } from 'vitest';
import type { Topology } from '../../../design/model/topology.ts';
import { externalDesign, planWithTexts, stackedDesign } from '../../../testing/plans/planned.ts';

it('updates hosts and kubeadm before new hosts are added', () => {
  const { plan, steps } = planWithTexts(stackedDesign(3), stackedDesign(5));
  const [step] = steps('install-files');
  expect(step?.run.match(/files-1\/hosts\/\S+/g)).toEqual([
    'files-1/hosts/master-1',
    'files-1/hosts/master-2',
    'files-1/hosts/master-3',
    'files-1/hosts/lb-1',
    'files-1/hosts/lb-2',
  ]);
  expect(step?.run).toContain('kubeadm init phase upload-config kubeadm');
  expect(plan.files.map(({ topology }) => topology.hosts.length)).toEqual([7]);
});

it('only copies the certificate authority of an external etcd first', () => {
  const [step] = planWithTexts(externalDesign(3), externalDesign(5)).steps('install-files');
  expect(step?.run).toContain('`pki/out/etcd`');
  expect(step?.run).toContain('cp -a pki/out files-1/pki/');
  const [moved] = planWithTexts(stackedDesign(3), externalDesign(3)).steps('install-files');
  expect(moved?.run).toContain("./on master-1 'cat /etc/kubernetes/pki/etcd/ca.crt'");
});

it('also updates workers if the HTTP proxy changes', () => {
  const withProxy = (httpProxy?: string): Topology => {
    const design = stackedDesign(1);
    design.hosts.push({ ...design.hosts[0]!, id: 'w', name: 'worker-1', addresses: ['10.0.0.99'] });
    design.components.push({ kind: 'worker', id: 'w1', name: 'w1', host: 'w' });
    if (httpProxy !== undefined) design.cluster.httpProxy = httpProxy;
    return design;
  };
  const { titles, steps } = planWithTexts(withProxy(), withProxy('http://proxy.example.com:3128'));
  expect(titles).toHaveLength(2);
  expect(steps('install-files')[0]?.run).toContain('files-1/hosts/worker-1');
});

it('updates only load balancers if only their settings change', () => {
  const to = stackedDesign(3);
  for (const each of to.components) if (each.kind === 'load-balancer') each.checkFall = 5;
  const { titles, steps } = planWithTexts(stackedDesign(3), to);
  expect(titles).toHaveLength(2);
  expect(steps('install-files')[0]?.run).not.toContain('master-1');
});
