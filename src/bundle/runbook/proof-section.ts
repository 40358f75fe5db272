import { localizedTexts, message } from '../../design/model/message.ts';
import { triedReleases } from '../../design/model/releases/tried.ts';
import type { Site } from '../../design/site/site.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { heading, type BlockPart } from '../../report/blocks/block.ts';

/**
 * Program versions that the lab has run with generated bundles. The designs are those that
 * `npm run test:deep` simulates.
 */
const played = {
  haproxy: 'HAProxy 2.6.12',
  nginx: 'NGINX 1.22.1',
  keepalived: 'keepalived 2.2.7',
  etcd: `etcd ${triedReleases.etcd.join(', ')}`,
  kubernetes: ['kubeadm', 'kube-apiserver']
    .map((program) => `${program} ${triedReleases.kubernetes.join(', ')}`)
    .join(', '),
} as const;

/** Explains what was tested with similar bundles, and what was not. */
export function proofSection(index: TopologyIndex, site: Site): BlockPart {
  const kinds = new Set<string>(index.topology.endpoints.map(({ kind }) => kind));
  const uses = (software: 'haproxy' | 'nginx'): boolean =>
    index.loadBalancers.some((loadBalancer) => loadBalancer.software === software);
  const programs = [
    ...(uses('haproxy') ? [played.haproxy] : []),
    ...(uses('nginx') ? [played.nginx] : []),
    ...(kinds.has('vip') ? [played.keepalived] : []),
    ...(index.etcdMembers.length > 0 ? [played.etcd] : []),
    ...(site.controlPlanes.length > 0 ? [played.kubernetes] : []),
  ];
  if (programs.length === 0) return [];
  const untested = [
    ...(kinds.has('cloud-lb') ? [texts.cloud] : []),
    ...(kinds.has('external-lb') ? [texts.external] : []),
    ...(kinds.has('kube-vip') ? [texts.kubeVip] : []),
    ...(kinds.has('node-proxy') ? [texts.nodeProxy] : []),
    ...(kinds.has('dns') ? [texts.dns] : []),
    texts.site,
  ];
  return [heading(2, texts.title), message(texts.intro, { programs, untested })];
}

const texts = localizedTexts({
  title: 'How this was tested',
  intro:
    'Bundles like this one were installed with {programs}. Then hosts, failure domains and single processes were stopped, and the results compared with `docs/verdict.md`. Not tested: {untested}.',
  cloud: 'the cloud load balancer',
  external: 'the external load balancer',
  kubeVip: 'kube-vip',
  nodeProxy: 'the proxy on each node',
  dns: 'the DNS servers for the endpoint',
  site: 'your disks, switches and clocks',
});
