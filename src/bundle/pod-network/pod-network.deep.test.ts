import { spawnSync } from 'node:child_process';
import { expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Cluster } from '../../design/model/topology.ts';
import { flannelRelease } from '../../design/site/images.ts';
import { connectionCsv } from '../../report/connection-table.ts';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const designWith = (cluster: Partial<Cluster>, workers = 1) =>
  topology()
    .stacked(3)
    .workers(workers)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .cluster({ podSubnets: ['10.32.0.0/16'], ...cluster })
    .build();
const pluginFile = (cluster: Partial<Cluster>): string =>
  buildBundle(designWith(cluster), { language: 'en' }).files.find(({ path }) =>
    path.startsWith('pod-network/'),
  )?.content ?? '';

const manifest = `net: {"Network": "10.244.0.0/16"}
pod:
  image: ghcr.io/flannel-io/flannel:v1
  env:
  - name: POD_NAME`;

function runFlannel(before: string) {
  const script = pluginFile({ imageRegistry: 'registry.example.com/k8s' });
  return spawnSync('sh', ['-c', `curl() { echo '${manifest}'; }\n${before}\n${script}`], {
    encoding: 'utf8',
  });
}

it('prints nothing of a manifest with another checksum', () => {
  expect(runFlannel('')).toMatchObject({ status: 1, stdout: '' });
});

it('takes a saved manifest without a download, and checks it too', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-flannel-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'kube-flannel.yml'), 'saved: true');
  const saved = `dirname() { echo '${folder}'; }`;
  expect(runFlannel(saved)).toMatchObject({ status: 1, stdout: '' });
  const sum = `sha256sum() { echo '${flannelRelease.sha256}  -'; }`;
  expect(runFlannel(`${saved}\n${sum}`).stdout).toBe('saved: true');
});

it('gives Flannel the subnet, the registry and the address of its node', () => {
  expect(parse(runFlannel(`sha256sum() { echo '${flannelRelease.sha256}  -'; }`).stdout)).toEqual({
    net: { Network: '10.32.0.0/16' },
    pod: {
      image: 'registry.example.com/k8s/flannel:v1',
      env: [
        { name: 'FLANNELD_IFACE', valueFrom: { fieldRef: { fieldPath: 'status.hostIP' } } },
        { name: 'POD_NAME' },
      ],
    },
  });
});

it('gives Cilium and Calico the API endpoint and the pod subnet', () => {
  expect(parse(pluginFile({ podNetwork: 'cilium', endpoint: 'api.example.com' }))).toMatchObject({
    k8sServiceHost: 'api.example.com',
    k8sServicePort: 6443,
    ipam: { mode: 'kubernetes' },
  });
  expect(parse(pluginFile({ podNetwork: 'calico' }))).toMatchObject({
    kubernetesServiceEndpoint: { host: '10.0.0.100', port: '6443' },
    installation: { calicoNetwork: { ipPools: [{ cidr: '10.32.0.0/16' }] } },
  });
});

it('lists the ports of the plugin once, however many nodes there are', () => {
  const rows = (workers: number) =>
    connectionCsv(indexTopology(designWith({ podNetwork: 'calico' }, workers)), 'en').match(
      /,4789,UDP,/g,
    );
  expect([rows(1)?.length, rows(40)?.length]).toEqual([1, 1]);
});

it.each(['cilium', 'calico'])('prints a command for %s that a person can paste', (podNetwork) => {
  const { files } = buildBundle(designWith({ podNetwork }), { language: 'en' });
  const script = files.find(({ path }) => path === 'setup.sh')?.content ?? '';
  const [line = ''] = /\.\/on .*helm .*/.exec(script) ?? [];
  expect(script.includes('turn firewalld off')).toBe(podNetwork === 'calico');
  expect(line).toMatch(/^\.\/on master-1 [^$]*$/);
  expect(line.split('--version ')).toHaveLength(line.split('--repo ').length);
});

it.each([
  ['kubeadm', 'RUNBOOK.md'],
  ['k3s', 'README.md'],
] as const)('says for %s that a chart does not know the image registry', (installer, page) => {
  const design = designWith({ installer, podNetwork: 'cilium', imageRegistry: 'reg.example/k8s' });
  const { files } = buildBundle(design, { language: 'en' });
  expect(files.find(({ path }) => path === page)?.content).toMatch(/quay\.io.*reg\.example/);
});
