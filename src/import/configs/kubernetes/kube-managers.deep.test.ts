import { expect, it } from 'vitest';
import { readConfig } from '../../../testing/imports/read-config.ts';
import { kubeManagersReader } from './kube-managers.ts';

const podManifest = (program: string, ...options: string[]): string => `apiVersion: v1
kind: Pod
spec:
  containers:
  - command:
    - ${program}
    - --bind-address=127.0.0.1
    - --kubeconfig=/etc/kubernetes/x.conf
${options.map((option) => `    - --${option}\n`).join('')}    name: x
`;

it('reads the pod network, and flags that kubeadm does not set', () => {
  const manager = podManifest(
    'kube-controller-manager',
    'cluster-cidr=10.8.0.0/14,fd01::/56',
    'cluster-name=prod',
    'leader-elect=true',
    'node-monitor-grace-period=20s',
  );
  expect(readConfig(kubeManagersReader, manager).of('cluster')[0]?.settings).toEqual({
    clusterName: 'prod',
    podSubnets: ['10.8.0.0/14', 'fd01::/56'],
    controllerManagerOptions: [{ name: 'node-monitor-grace-period', value: '20s' }],
  });
  const scheduler = podManifest('kube-scheduler', 'leader-elect=false');
  expect(readConfig(kubeManagersReader, scheduler).of('cluster')[0]?.settings).toEqual({
    schedulerOptions: [{ name: 'leader-elect', value: 'false' }],
  });
  expect(kubeManagersReader.canRead(podManifest('nginx'), 'x')).toBe(false);
});

it('reads the unit of a controller manager that runs as a service', () => {
  const unit = `[Service]
ExecStart=/usr/local/bin/kube-controller-manager \\
  --cluster-cidr=172.16.0.0/12 \\
  --kubeconfig=/etc/kubernetes/controller-manager.conf
`;
  expect(readConfig(kubeManagersReader, unit).of('cluster')).toMatchObject([
    { at: { line: 2 }, settings: { podSubnets: ['172.16.0.0/12'] } },
  ]);
});
