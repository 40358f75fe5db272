import { expect, it } from 'vitest';
import { readConfig } from '../../../testing/imports/read-config.ts';
import { kubeVipReader } from './kube-vip.ts';

const kubeVipManifest = (more: string): string => `apiVersion: v1
kind: Pod
spec:
  containers:
  - image: ghcr.io/kube-vip/kube-vip:v0.9.1
    name: kube-vip
    env:
    - name: vip_interface
      value: ens3
    - name: port
      value: "6443"
${more}    - { name: vip_arp, value: "true" }
    args: [manager]
    securityContext: {capabilities: {add: [NET_ADMIN]}}
  hostNetwork: true
`;
const address = '    - name: address\n      value: 10.0.0.40\n';
const control = '    - name: cp_enable\n      value: "true"\n';

it('reads the address of the API', () => {
  const old = '    - name: vip_cidr\n      value: "32"\n';
  const { of, notes } = readConfig(kubeVipReader, kubeVipManifest(address + control + old));
  expect(of('virtual-address')).toEqual([
    {
      kind: 'virtual-address',
      at: { file: 'file', line: 13 },
      by: 'kube-vip',
      peers: [],
      usesLocalApi: false,
      interface: 'ens3',
      settings: { address: '10.0.0.40' },
      mustMatch: expect.objectContaining({ vip_leasename: ['plndr-cp-lock', 13] }),
    },
  ]);
  expect(of('cluster')).toMatchObject([{ settings: { apiServerPort: 6443 } }]);
  expect(notes).toEqual([expect.stringMatching(/^17 .*vip_cidr/)]);
});

it('says why there is no address', () => {
  expect(() => readConfig(kubeVipReader, kubeVipManifest(address))).toThrow(/serves only Services/);
  expect(() => readConfig(kubeVipReader, kubeVipManifest(control))).toThrow(/has no address/);
});
