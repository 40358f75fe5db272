import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { FrontKind } from '../../design/commands/layers/front.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { InstallerId } from '../../design/model/control-plane/installer.ts';
import { installerIds } from '../../design/model/schema/cluster.ts';
import { buildSite, type Site } from '../../design/site/site.ts';
import { combinationsFor } from '../../testing/generators/installer-combinations.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { buildBundle } from '../bundle.ts';
import { completeDesign } from '../draft/complete-design.ts';

// These checks read only the exported files, and never `installerGaps`, so that they notice a
// missing row there.

interface Download {
  readonly installer: InstallerId;
  readonly site: Site;
  /** The text of all files whose path matches. */
  readonly read: (path: RegExp) => string;
  /** The text of the files that the installer reads. */
  readonly input: string;
}

const inputFiles: Readonly<Partial<Record<InstallerId, RegExp>>> = {
  kubeadm: /^hosts\/.*(?:\.yaml|\/etc\/etcd\/.*)$/,
  kubespray: /^tools\/kubespray\//,
  kubekey: /^tools\/kubekey\//,
  kubeasz: /^tools\/kubeasz\//,
  k3s: /\/rancher\/k3s\//,
  rke2: /\/rancher\/rke2\//,
  talos: /talos.*\.yaml$/,
  k0s: /k0sctl\.yaml$/,
};

/** The row of the firewall table for the plugin that each installer brings by default. */
const pluginRows: Readonly<Partial<Record<InstallerId, RegExp>>> = {
  kubespray: /,4789,UDP/,
  talos: /,4789,UDP/,
  kubekey: /,179,TCP[^]*IP-in-IP/,
  kubeasz: /,179,TCP[^]*IP-in-IP/,
  k0s: /,179,TCP[^]*IP-in-IP/,
};

/** The file that the README names for the records of a DNS endpoint. */
const recordSteps: Readonly<Partial<Record<FrontKind, string>>> = {
  dns: 'dns/api.zone',
  dnsMasters: 'dns/api.zone',
  dnsChecked: 'network-team.md',
};

function downloadOf(installer: InstallerId, { topology }: TopologyIndex): Download {
  const complete = completeDesign(topology);
  const download = installer === 'kubeadm' ? 'configs' : 'installer';
  const { files } = buildBundle(topology, { language: 'en', complete, download });
  const read = (path: RegExp): string =>
    files.flatMap((file) => (path.test(file.path) ? file.content : [])).join('\n');
  const input = read(inputFiles[installer] ?? /^$/).replaceAll(/^ *#.*/gm, '');
  return { installer, site: buildSite(complete.index), read, input };
}

function setsUpEndpoint(front: FrontKind, { installer, site, read, input }: Download): boolean {
  const { addresses } = site.endpoint;
  const hasAddresses = (text: string): boolean => addresses.every((each) => text.includes(each));
  const hasOwnProxy = ['k3s', 'rke2', 'talos', 'kubeasz'].includes(installer);
  switch (front) {
    case 'pair':
    case 'onMasters':
      return hasAddresses(read(/keepalived\.conf$/)) && read(/haproxy\.cfg$/) !== '';
    case 'kubeVip':
      return /kube.vip|Layer2VIPConfig|virtualIPs/.test(input) && hasAddresses(input);
    case 'dns':
    case 'dnsChecked':
    case 'dnsMasters':
      return hasAddresses(read(/^dns\/|^network-team/));
    case 'cloud':
      return read(/main\.tf$/) !== '';
    case 'external':
      return read(/^network-team\.md$/) !== '';
    case 'nodeProxy':
    case 'direct':
      return (
        hasOwnProxy ||
        site.workers.length === 0 ||
        /localhost: true|haproxy|nginx|nodeLocalLoadBalancing/.test(input)
      );
  }
}

/** With the type `local`, KubeKey gives all nodes `address`, or else the workers the first master. */
function kubekeyUsesOneHost({ site, read }: Download): boolean {
  const { type, local } = parse(read(/kubekey\/config\.yaml$/)).spec.kubernetes
    .control_plane_endpoint;
  if (type !== 'local') return false;
  return local.address === ''
    ? site.workers.length > 0
    : site.hosts.some(({ address }) => address === local.address);
}

function missingParts(front: FrontKind, download: Download): string[] {
  const { installer, site, read, input } = download;
  const readme = read(/^README\.md$/);
  if (inputFiles[installer] === undefined)
    return readme.includes('Quorate does not set up the nodes') ? [] : ['scope'];
  const { host = '' } = site.endpoint;
  const needsRecord = /[a-z]/.test(host) && installer !== 'kubeadm' && front !== 'nodeProxy';
  const certificate =
    installer === 'kubeasz' ? /^MASTER_CERT_HOSTS:[^`]*/m.exec(readme)?.[0] : input;
  const present = {
    endpoint: setsUpEndpoint(front, download),
    failover: installer !== 'kubekey' || !kubekeyUsesOneHost(download),
    etcd: site.hosts.every(({ etcd, address }) => !etcd || input.includes(address!)),
    'etcd image':
      !input.includes('deployment_type: internal') || /tag: "?3\.\d+\.\d+-0/.test(input),
    'node for pods': installer !== 'kubeasz' || /\[kube_node\]\n\d/.test(input),
    'DNS record': !needsRecord || readme.includes(recordSteps[front] ?? `oint \`${host}\` to`),
    certificate: !needsRecord || certificate?.includes(host),
    plugin: (pluginRows[installer] ?? /,8472,UDP/).test(read(/firewall\.csv$/)),
  };
  return Object.entries(present).flatMap(([part, isThere]) => (isThere ? [] : part));
}

it.each(installerIds)('exports every part of each green design for %s', (installer) => {
  const green = [...combinationsFor(installer)].filter(
    ({ index }) => judge(index).colour === 'green',
  );
  expect(green.length).toBeGreaterThan(12);
  const missing = green.flatMap(({ name, front, index }) =>
    missingParts(front, downloadOf(installer, index)).map((part) => `${name}: ${part}`),
  );
  expect(missing).toEqual([]);
});
