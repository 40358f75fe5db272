import { describe, expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import { withoutFaults } from '../../design/model/provenance/faults.ts';
import type { Topology } from '../../design/model/topology.ts';
import { importFiles } from '../../testing/imports/imported.ts';
import { rancherServers } from '../../testing/imports/rancher-servers.ts';
import { compareRunning } from '../open/compare-running.ts';

/** A DaemonSet as the manual of kube-vip generates it, which reaches the API through its Service. */
const manifest = (device: string): string => `apiVersion: apps/v1
kind: DaemonSet
metadata: {name: kube-vip-ds}
spec:
  template:
    spec:
      nodeSelector: {node-role.kubernetes.io/control-plane: "true"}
      containers:
        - image: ghcr.io/kube-vip/kube-vip:v0.8.9
          env:
            - {name: vip_arp, value: "true"}
            - {name: vip_interface, value: ${device}}
            - {name: cp_enable, value: "true"}
            - {name: address, value: 10.0.0.100}
`;

async function compare(design: Topology, files: Record<string, string>) {
  const given = Object.entries(files).map(([file, text]) => ({ file, text }));
  const result = await compareRunning(design, given);
  if (!result.ok) throw new Error('Nothing was compared.');
  return {
    differences: result.differences.map(({ host, setting }) => `${host} ${setting}`),
    notes: result.notes.map((note) => renderMessage(note, 'en')).join('\n'),
  };
}

describe.each(['k3s', 'rke2'] as const)('a running cluster of %s', (id) => {
  const path = `cp-1/var/lib/rancher/${id}/server/manifests/kube-vip.yaml`;
  const files = { ...rancherServers(id), [path]: manifest('ens18') };

  it('differs from its corrected design while its manifest has the fault', async () => {
    const { topology } = await importFiles(files);
    expect((await compare(topology, files)).differences).toEqual([]);
    const waivers = [
      { rule: 'lb/kube-vip-stays', severity: 'off' as const, reason: 'The manifest is corrected.' },
    ];
    const corrected =
      id === 'k3s'
        ? withoutFaults(topology)
        : { ...topology, checks: { ...topology.checks, waivers } };
    expect((await compare(corrected, files)).differences).toEqual([
      'cp-1 fault lease-through-service',
    ]);
  });

  it.each([path, 'kube-vip.yaml'])('gives all servers the interface in %s', async (file) => {
    const withDevice = (device: string) => ({ ...rancherServers(id), [file]: manifest(device) });
    const { topology } = await importFiles(withDevice('ens18'));
    expect(topology.hosts.map((host) => host.interface)).toEqual(['ens18', 'ens18', 'ens18']);
    expect((await compare(topology, withDevice('ens19'))).differences).toEqual(['cp-1 interface']);
  });

  it('says that it skips the interface if the design has none for all servers', async () => {
    const { topology } = await importFiles(files);
    const hosts = topology.hosts.map((host, at) => ({ ...host, interface: `ens${at}` }));
    expect((await compare(topology, files)).notes).not.toContain('vip_interface');
    expect((await compare({ ...topology, hosts }, files)).notes).toContain('vip_interface');
  });

  it('reports a name in tls-san that only one server lacks', async () => {
    const named = rancherServers(id, '', 'tls-san+: [api.home.test]');
    const config = `cp-3/etc/rancher/${id}/config.yaml`;
    const all = Object.fromEntries(
      Object.entries(rancherServers(id)).map(([file, text], at) => [
        file,
        text.replace('[10.0.0.100]', `[10.0.0.100, api.home.test, own-${at}.test]`),
      ]),
    );
    const { topology } = await importFiles(all);
    for (const same of [all, named])
      expect((await compare(topology, same)).differences).toEqual([]);
    const edited = { ...all, [config]: all[config]!.replace('api.home.test, ', '') };
    const { differences, notes } = await compare(topology, edited);
    expect(differences).toEqual(['cp-3 tls-san']);
    expect(notes).not.toMatch(/not compared: .*tls-san/);
    expect(notes).toContain('at least two other servers exist and all of them have it');
  });
});
