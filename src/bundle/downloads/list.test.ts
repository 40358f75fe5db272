import { expect, it } from 'vitest';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { bankDesign } from '../../testing/designs/bank-design.ts';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';
import { hostPreamble } from '../install-script/host-script.ts';
import { downloadCheckPath } from './check-script.ts';
import { mirrorPage } from './mirror-page.ts';
import { installFunctions } from '../install-script/install-functions.ts';

const filesOf = (design: Topology) => buildBundle(design, { language: 'en' }).files;
const contentOf = (design: Topology, name: string): string =>
  filesOf(design).find(({ path }) => path === name)?.content ?? '';

const publicServers =
  /\b(?:pkgs\.k8s\.io|registry\.k8s\.io|download\.docker\.com|github(?:usercontent)?\.com|ghcr\.io|docker\.io)\b/g;

const designs = {
  'external etcd': () => topology().controlPlanes(3).externalEtcd(3).workers(1).nodeProxy(),
  'kube-vip': () => topology().stacked(3).kubeVip('10.0.0.100'),
};

it.each(Object.entries(designs))('lists every server that the hosts ask: %s', (_name, design) => {
  const files = filesOf(design().cluster({ kubernetesVersion: '1.33.4' }).build());
  const servers = (part: RegExp) =>
    new Set(
      files.flatMap(({ path, content }) => (part.test(path) && content.match(publicServers)) || []),
    );
  const listed = servers(/^what-to-mirror/);
  const used = [...servers(/^hosts\/|^tools\/packages|^pod-network\/|^setup\.sh/)];
  expect(used.length).toBeGreaterThan(3);
  expect(used.filter((server) => !listed.has(server))).toEqual([]);
  expect(files.filter(({ content }) => /[/:]latest\b/.test(content))).toEqual([]);
});

it.each(Object.entries(designs))('asks no public server with mirrors: %s', (_name, design) => {
  const mirrored = design().cluster({
    packageSource: 'https://mirror.example.com/kubernetes',
    containerdSource: 'https://mirror.example.com/docker',
    etcdSource: 'https://mirror.example.com/etcd',
    imageRegistry: 'registry.example.com/k8s',
  });
  const asking = filesOf(mirrored.build()).filter(
    ({ path, content }) =>
      /^hosts\/|^tools\/packages|^checks\//.test(path) && content.match(publicServers) !== null,
  );
  expect(asking.map(({ path }) => path)).toEqual([]);
});

it('asks the mirror of a registry instead of the registry', () => {
  const design = designs['external etcd']()
    .cluster({ registryMirrors: ['ghcr.io=https://mirror.example.com'] })
    .build();
  expect(contentOf(design, downloadCheckPath).match(/(?<=\) reach_registry )\S+/g)).toEqual([
    'https://registry.k8s.io/v2/',
    'https://registry-1.docker.io/v2/',
    'https://mirror.example.com',
  ]);
});

it.each(['cilium', 'calico'])('lets the masters ask for the chart of %s', (podNetwork) => {
  const design = () => designs['external etcd']().cluster({ podNetwork });
  const asks = /" masters "\*\) reach -fL https:\S+\/index\.yaml/;
  expect(contentOf(design().build(), downloadCheckPath)).toMatch(asks);
  expect(contentOf(design().build(), downloadCheckPath)).toContain(
    'reach_registry https://quay.io/v2/',
  );
  expect(contentOf(design().build(), 'checks/hosts.sh')).toContain(
    "master-3 'sh -s -- nodes masters'",
  );
  const mirrored = design().cluster({ imageRegistry: 'registry.example.com/k8s' });
  expect(contentOf(mirrored.build(), downloadCheckPath)).not.toMatch(/index\.yaml|quay\.io/);
});

it.each([
  ['1.33.4', true],
  ['1.35.2', false],
])('lists the archive with etcdutl only if the image can lack it: %s', (kubernetesVersion, is) => {
  const design = designs['kube-vip']().cluster({ kubernetesVersion }).build();
  expect(contentOf(design, mirrorPage).includes('SHA256SUMS')).toBe(is);
});

it('starts every script that an operator runs on a host with the same preamble', () => {
  const scripts = [...templates.map((each) => each.build()), bankDesign()]
    .flatMap(filesOf)
    .filter(({ path }) => /^hosts\/.*\.sh$|^tools\/packages\.sh$/.test(path))
    // Skips keepalived's checks, which get keepalived's environment, and `profile.d` files, which
    // are only sourced.
    .filter(({ path }) => !/\/etc\/(?:keepalived|profile\.d)\//.test(path));
  const without = scripts.filter(
    ({ content }) =>
      !content
        .replace('. ./install-functions.sh', () => installFunctions)
        .includes(hostPreamble.join('\n')),
  );
  expect([...new Set(without.map(({ path }) => path.replace(/.*\//, '')))]).toEqual([]);
});

it('gives all masters the same kinds of files', () => {
  const files = filesOf(topology().stacked(3).nodeProxy().build());
  const [first, ...others] = [1, 2, 3].map((n) =>
    files.flatMap(({ path }) => path.split(`hosts/master-${n}/`).slice(1)),
  );
  expect(first).toContain('etc/kubernetes/kubeadm/init.sh');
  expect(others).toEqual([first, first]);
});
