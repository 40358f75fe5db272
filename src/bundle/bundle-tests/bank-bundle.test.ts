import { expect, it } from 'vitest';
import { bankDesign } from '../../testing/designs/bank-design.ts';
import { topology } from '../../testing/topology-builder.ts';
import { cidrContains } from '../../design/model/network/ip.ts';
import { buildBundle } from '../bundle.ts';

const design = bankDesign();
const { files, notes } = buildBundle(design, { language: 'en' });
/** Skips `topology.json`, because its field names could match the patterns of these tests. */
const written = files.filter(({ path }) => path !== 'topology.json');
const ofDesign = written.filter(({ path }) => !/^runner\/|\/install-functions\.sh$/.test(path));

/** Every match in all files, without repetitions. */
function uniqueMatches(pattern: RegExp, among = written): string[] {
  return [...new Set(among.flatMap(({ content }) => content.match(pattern) ?? []))];
}

it('needs nothing from its reader', () => {
  expect(notes).toEqual([]);
});

it('has one registry, pod network and endpoint in all files', () => {
  const registries = uniqueMatches(/(?<=^ *(?:imageRepository: |registry=)).*/gm);
  expect(registries).toEqual(['registry.bank.example:5000/kubernetes']);
  expect(uniqueMatches(/registry\.k8s\.io|docker\.io|ghcr\.io|quay\.io|pkgs\.k8s\.io/g)).toEqual(
    [],
  );
  expect(uniqueMatches(/podSubnet: .*/g)).toEqual(['podSubnet: 172.20.0.0/16']);
  expect(
    uniqueMatches(/(?:controlPlaneEndpoint|apiServerEndpoint): .*/g, ofDesign).toSorted(),
  ).toEqual([
    'apiServerEndpoint: k8s.bank.example:6443',
    'controlPlaneEndpoint: k8s.bank.example:6443',
  ]);
});

it('keeps all traffic inside the cluster away from the proxy', () => {
  const lists = uniqueMatches(/(?<=\bno_proxy=).+/g);
  expect(lists).toHaveLength(1);
  const exceptions = lists[0]?.split(',') ?? [];
  const networks = exceptions.filter((each) => each.includes('/'));
  for (const address of design.hosts.flatMap(({ addresses }) => addresses)) {
    expect(networks.filter((network) => cidrContains(network, address))).toHaveLength(1);
  }
  expect(exceptions).toEqual(
    expect.arrayContaining([
      ...design.cluster.podSubnets,
      ...design.cluster.serviceSubnets,
      '10.40.0.10',
      'k8s.bank.example',
    ]),
  );
});

it('downloads through the proxy on every host', () => {
  const lines = uniqueMatches(/^.*\.\/on .*(?:github\.com|node-packages\.sh).*$/gm);
  expect(lines.length).toBeGreaterThan(2);
  for (const line of lines) expect(line).toContain('. /etc/http-proxy.env');
});

it('logs in to every host as the user with sudo, at the port, through the jump host', () => {
  expect(uniqueMatches(/^(?:user|port|jump)=(?:ops|2222).*/gm)).toEqual([
    'user=ops',
    'port=2222',
    'jump=ops@jump.bank.example',
  ]);
  expect(uniqueMatches(/root@\S+/g)).toEqual([]);
});

it('mentions nothing that the design does not have', () => {
  // The pattern allows cloud-init and its folder, because on-premises virtual machines have them
  // too.
  expect(
    uniqueMatches(
      /.*\b(?:cloud(?!-init|\/templates)|terraform|keepalived|kube-vip|vips?)\b.*/gi,
      ofDesign,
    ),
  ).toEqual([]);
});

it('asks the masters for the name of the API, not the machine behind the jump host', () => {
  const lines = uniqueMatches(/^.*\bgetent a?hosts .*$/gm, ofDesign);
  expect(lines).not.toEqual([]);
  for (const line of lines) expect(line).toContain('./on ');
});

it('has the same runner as any other design', () => {
  const other = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();
  const [own, usual] = [design, other].map((each) => {
    const bundle = buildBundle(each, { language: 'en' });
    return bundle.files
      .filter(({ path }) => path.startsWith('runner/'))
      .map(({ content }) => content);
  });
  expect(own).not.toEqual([]);
  expect(own).toEqual(usual);
});
