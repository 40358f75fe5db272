import { expect, it } from 'vitest';
import { readConfig } from '../../../testing/imports/read-config.ts';
import { kubectlNodesReader } from './kubectl-nodes.ts';

const wide = `$ kubectl get nodes -o wide -L topology.kubernetes.io/zone
NAME       STATUS                     ROLES                  AGE   VERSION        INTERNAL-IP   EXTERNAL-IP   OS-IMAGE             KERNEL-VERSION     CONTAINER-RUNTIME    ZONE
master-1   Ready                      control-plane,master   90d   v1.33.1        10.0.0.11     <none>        Ubuntu 24.04.1 LTS   6.8.0-45-generic   containerd://2.1.4   a
worker-1   Ready,SchedulingDisabled   <none>                 90d   v1.32.4+k3s1   10.0.0.31     192.0.2.1     Ubuntu 24.04.1 LTS   6.8.0-45-generic   containerd://2.1.4   b
$ kubectl get pods
`;

it('reads roles, addresses, zones and versions from the printed table', () => {
  const { of } = readConfig(kubectlNodesReader, wide);
  expect(of('machine')).toMatchObject([
    {
      machine: { names: ['master-1'], addresses: ['10.0.0.11'] },
      roles: ['control-plane'],
      version: '1.33.1',
      zone: 'a',
    },
    { machine: { names: ['worker-1'], addresses: ['10.0.0.31'] }, roles: ['worker'], zone: 'b' },
  ]);
  expect(of('cluster')).toMatchObject([{ settings: { kubernetesVersion: '1.33.1' } }]);
});

it.each([
  ['without -o wide', 'NAME STATUS ROLES AGE VERSION\nm1 Ready control-plane 1d v1.34.0'],
  ['with tabs', 'NAME  STATUS  ROLES  AGE  VERSION\nm1\tReady\tcontrol-plane\t1d\tv1.34.0'],
])('reads a copied table %s', (_how, text) => {
  const { of } = readConfig(kubectlNodesReader, text);
  expect(of('machine')).toMatchObject([
    { machine: { names: ['m1'], addresses: [] }, roles: ['control-plane'], version: '1.34.0' },
  ]);
});

it('says which nodes are not ready, and that there is no master', () => {
  const { of, notes } = readConfig(
    kubectlNodesReader,
    'NAME   STATUS     ROLES    AGE   VERSION\nw1     NotReady   <none>   1d    v1.34.0',
  );
  expect(of('state')).toMatchObject([{ of: { names: ['w1'] }, fault: 'not-ready' }]);
  expect(notes.join('\n')).toMatch(/none of these nodes is a master/);
});
