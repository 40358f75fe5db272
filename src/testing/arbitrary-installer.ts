import fc from 'fast-check';
import type { InstallerId } from '../design/model/installer.ts';
import { installerIds } from '../design/model/schema/cluster.ts';
import type { Topology } from '../design/model/topology.ts';
import { arbitraryDesign, arbitrarySoundDesign } from './arbitrary-design.ts';

/** Every installer whose nodes Quorate does not set up. */
export const otherInstallers = installerIds.filter((id) => id !== 'kubeadm');

export const arbitraryInstaller = fc.constantFrom(...otherInstallers);

/** Mostly designs that work. */
export const arbitraryLikelyDesign = fc.oneof(
  { weight: 3, arbitrary: arbitrarySoundDesign },
  { weight: 1, arbitrary: arbitraryDesign },
);

export function installedBy(installer: InstallerId, design: Topology): Topology {
  return { ...design, cluster: { ...design.cluster, installer } };
}

/** The design with health checks that work with every installer. */
export function withTcpChecks(design: Topology): Topology {
  const checked = <Each extends { readonly kind: string }>(each: Each): Each =>
    each.kind === 'load-balancer' || each.kind === 'node-proxy'
      ? { ...each, healthCheck: 'tcp' }
      : each;
  return {
    ...design,
    components: design.components.map(checked),
    endpoints: design.endpoints.map(checked),
  };
}

/** A command of kubeadm, or a path or object that only kubeadm's clusters have. */
export const kubeadmCommand =
  /\bkubeadm (?:init|join|reset|upgrade|token|certs|config)\b|kubeadm-config|\/etc\/kubernetes\/(?:manifests|pki|kubeadm|admin\.conf)|\bsh setup\.sh|RUNBOOK/;
