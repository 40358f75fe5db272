import * as fc from 'fast-check';
import type { InstallerId } from '../../design/model/control-plane/installer.ts';
import { installerIds } from '../../design/model/schema/cluster.ts';
import type { Topology } from '../../design/model/topology.ts';
import { arbitraryDesign, arbitrarySoundDesign } from './arbitrary-design.ts';

/** All installers except kubeadm. */
export const otherInstallers = installerIds.filter((id) => id !== 'kubeadm');

export const arbitraryInstaller = fc.constantFrom(...otherInstallers);

/** Arbitrary designs, three quarters of them from `arbitrarySoundDesign`. */
export const arbitraryLikelyDesign = fc.oneof(
  { weight: 3, arbitrary: arbitrarySoundDesign },
  { weight: 1, arbitrary: arbitraryDesign },
);

/**
 * Varies `designs` like imported clusters: any installer, and also LVS or keepalived alone. Not for
 * round-trip tests, because the export of such a design builds a different cluster.
 */
export function withImportedVariants(designs: fc.Arbitrary<Topology>): fc.Arbitrary<Topology> {
  const software = fc.constantFrom(undefined, undefined, undefined, 'lvs', 'none');
  const running = fc
    .tuple(designs, fc.constantFrom('k3s', 'rke2', ...installerIds), fc.boolean(), software)
    .map(([design, installer, isChecked, program]): Topology => {
      const installed = designWithInstaller(installer, isChecked ? design : withTcpChecks(design));
      const components = installed.components.map((each) =>
        each.kind === 'load-balancer' ? { ...each, software: program ?? each.software } : each,
      );
      return { ...installed, components };
    });
  return fc.oneof(designs, running);
}

export function designWithInstaller(installer: InstallerId, design: Topology): Topology {
  return { ...design, cluster: { ...design.cluster, installer } };
}

/** The design with health checks that work with every installer. */
export function withTcpChecks(design: Topology): Topology {
  const withTcpCheck = <Each extends { readonly kind: string }>(each: Each): Each =>
    each.kind === 'load-balancer' || each.kind === 'node-proxy'
      ? { ...each, healthCheck: 'tcp' }
      : each;
  return {
    ...design,
    components: design.components.map(withTcpCheck),
    endpoints: design.endpoints.map(withTcpCheck),
  };
}

/** A command of kubeadm, or a path or object that only kubeadm's clusters have. */
export const kubeadmCommand =
  /\bkubeadm (?:init|join|reset|upgrade|token|certs|config)\b|kubeadm-config|\/etc\/kubernetes\/(?:manifests|pki|kubeadm|admin\.conf)|\bsh setup\.sh|RUNBOOK/;
