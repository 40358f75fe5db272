import { expect, it } from 'vitest';
import type { InstallerId } from '../../design/model/control-plane/installer.ts';
import {
  designWithInstaller,
  withTcpChecks,
} from '../../testing/generators/arbitrary-installer.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { TopologyBuilder, topology } from '../../testing/topology-builder.ts';
import { buildDesignBundle } from '../design-bundle.ts';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { runDiagnostics } from '../../verdict/diagnostics/run.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';

function bundleFileReader(
  installer: InstallerId,
  builder: TopologyBuilder,
): (path: string) => string {
  const design = designWithInstaller(
    installer,
    withTcpChecks(withAddressesByName(builder.build())),
  );
  const { files } = buildDesignBundle(design, 'en');
  return (end) => files.find(({ path }) => path.endsWith(end))?.content ?? '';
}

const withBalancerPair = (software: 'haproxy' | 'nginx' = 'haproxy') =>
  topology()
    .stacked(3)
    .workers(1)
    .loadBalancers(2, { software })
    .vip('10.0.0.100', { check: 'vip' });

it('forwards the port of RKE2’s supervisor, and checks it on that of the API', () => {
  const file = bundleFileReader('rke2', withBalancerPair());
  expect(file('haproxy.cfg')).toContain('bind *:9345');
  expect(file('haproxy.cfg')).toMatch(/server (\S+) \S+:9345 track kube-apiservers\/\1\n/);
  expect(file('haproxy.cfg')).not.toContain('/readyz');
  expect(file('firewall.csv')).toMatch(/,10\.0\.0\.100[\d. ]*,9345,TCP/);
  expect(file('README.md')).toContain('These files install your cluster with RKE2.');
});

it('forwards both ports of k0s with NGINX', () => {
  const conf = bundleFileReader('k0s', withBalancerPair('nginx'))('nginx.conf');
  expect(conf.match(/listen \d+/g)).toEqual([
    'listen 6443',
    'listen 8132',
    'listen 9443',
    'listen 127',
  ]);
});

it('leaves the further ports to the masters if the load balancers run there', () => {
  const file = bundleFileReader(
    'rke2',
    topology().stacked(3).loadBalancersOnMasters().vip('10.0.0.100'),
  );
  expect(file('haproxy.cfg')).toContain('bind *:8443');
  expect(file('haproxy.cfg')).not.toContain('9345');
  expect(file('k8s-ha-master.nft')).toBe('');
});

it('does not let keepalived fail on a 401', () => {
  expect(bundleFileReader('k3s', withBalancerPair())('chk_lb.sh')).toContain('curl -sSk ');
  expect(bundleFileReader('kubespray', withBalancerPair())('chk_lb.sh')).toContain('curl -fsSk ');
});

it('orders a TCP check and the further port from the network team', () => {
  const page = bundleFileReader(
    'rke2',
    topology().stacked(3).externalLoadBalancer(),
  )('network-team.md');
  expect(page).toContain('The nodes also need `tcp/9345`');
  expect(page).toContain('Do not use `/readyz`');
  expect(page).not.toContain('GET /readyz');
});

it('names the VIP of Talos, and has nothing that needs ssh', () => {
  const file = bundleFileReader(
    'talos',
    topology()
      .stacked(3)
      .kubeVip('10.0.0.100')
      .with(({ endpoints }) => Object.assign(endpoints[0]!, { name: 'api' })),
  );
  expect(file('talos.yaml')).toContain('Layer2VIPConfig');
  expect([file('collect.sh'), file('ssh_config'), file('kube-vip.yaml')]).toEqual(['', '', '']);
  expect(file('cluster.mmd')).toContain('api (Talos VIP)');
});

it('has the files of Kubespray, and none for plain kubeadm', () => {
  const file = bundleFileReader('kubespray', withBalancerPair());
  expect(file('README.md')).toContain('ansible-playbook -i');
  expect(file('inventory/hosts.yaml')).not.toBe('');
  expect(['RUNBOOK.md', 'setup.sh', 'init.yaml'].map(file)).toEqual(['', '', '']);
});

it('installs nothing of kubeadm with a load balancer on a master of Kubespray', () => {
  const file = bundleFileReader(
    'kubespray',
    topology().stacked(3).loadBalancersOnMasters().vip('10.0.0.100'),
  );
  expect(file('install.sh')).toContain('haproxy');
  expect(file('install.sh')).not.toMatch(/\/etc\/kubernetes|setup\.sh/);
  expect(file('README.md')).not.toMatch(/\/etc\/kubernetes\/(?!admin\.conf)|setup\.sh/);
});

it('lets the nodes of Talos reach each other’s API', () => {
  expect(bundleFileReader('talos', withBalancerPair())('firewall.csv')).toMatch(
    /,50000,TCP[^]*,50001,TCP/,
  );
});

it.each(['aws', 'gcp', 'azure', 'alibaba', 'tencent'] as const)(
  'has Terraform for RKE2 at %s, with the further port',
  (provider) => {
    const cloud = topology().zones(3).stacked(3).cloudLoadBalancer(provider);
    const file = bundleFileReader('rke2', cloud);
    expect(file('main.tf')).toMatch(/(?:port +=|ports +=.*) "?9345/);
    expect(file('main.tf')).not.toContain('"/readyz"');
    expect(file('README.md')).toContain(`cloud/${provider}/README.md`);
    expect(file(`${provider}/README.md`)).not.toContain('kubeadm');
  },
);

it('sends clients to the VIP if the nodes have the installer’s proxy', () => {
  const file = bundleFileReader(
    'k0s',
    topology().cluster({ endpoint: '' }).stacked(3).nodeProxy().kubeVip('10.0.0.100'),
  );
  expect(file('README.md')).not.toMatch(/Interface of/);
  expect(file('README.md')).toContain('https://10.0.0.100:6443');
});

it('gives the verdict of the design, although the files answer its open question', () => {
  const open = topology()
    .stacked(3)
    .loadBalancers(1)
    .with(({ checks }) => {
      checks.unknown = [{ fact: 'load-balancers' }];
    });
  expect(bundleFileReader('k3s', open)('README.md')).toContain(printedVerdict(open.build()));
});

it.each([
  ['kubeadm', true],
  ['kubespray', false],
  ['kubekey', false],
  ['kubeasz', false],
] as const)('assumes a version and a certificate lifetime for the etcd of %s: %s', (id, does) => {
  const open = topology()
    .profile('production')
    .controlPlanes(3)
    .externalEtcd(3)
    .with(({ checks, etcdClusters: [etcd] }) => {
      Object.assign(etcd!, {
        version: '',
        certificateDays: undefined,
        certificateRenewal: undefined,
      });
      checks.unknown = [{ fact: 'etcd-version', element: etcd!.id }];
    });
  const design = designWithInstaller(id, open.build());
  expect(bundleFileReader(id, open)('README.md').includes('Version of etcd')).toBe(does);
  expect(
    runDiagnostics(indexTopology(design)).some(({ rule }) => rule === 'security/cert-short'),
  ).toBe(does);
});
