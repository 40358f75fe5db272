import { expect, it } from 'vitest';
import { chooseInstaller } from '../../../testing/designs/distribution-designs.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { installerVersionGap } from '../../model/releases/installers.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { usesOwnMembers } from '../../graph/witness.ts';
import { templates } from '../../model/templates/registry.ts';

const customPortDesign = () =>
  topology().cluster({ apiServerPort: 7443 }).stacked(3).loadBalancers(1).build();

it.each(['k3s', 'rke2', 'talos', 'k0s', 'kubespray', 'kubekey', 'kubeasz'] as const)(
  'gives each template a version of %s, and its own values back',
  (installer) => {
    for (const template of templates) {
      const design = template.build();
      const chosen = chooseInstaller(installer, design);
      expect(installerVersionGap(installer, chosen.cluster.kubernetesVersion)).toBeUndefined();
      // Another installer links masters with own members to all members. The page recalls these links.
      const links = usesOwnMembers(indexTopology(design)) ? chosen.links : design.links;
      expect(chooseInstaller('kubeadm', chosen)).toMatchObject({ ...design, links });
    }
  },
);

it('takes the port, the timers and the health check of RKE2', () => {
  const { cluster, etcdClusters, components } = chooseInstaller('rke2', customPortDesign());
  expect(cluster.apiServerPort).toBe(6443);
  expect(etcdClusters).toMatchObject([{ heartbeatInterval: 500, electionTimeout: 5000 }]);
  expect(components.at(-1)).toMatchObject({ healthCheck: 'tcp' });
});

it('keeps timers and an older version that somebody chose', () => {
  const design = customPortDesign();
  design.etcdClusters[0]!.electionTimeout = 2000;
  design.cluster.kubernetesVersion = '1.33.1';
  expect(chooseInstaller('k3s', design)).toMatchObject({
    cluster: design.cluster,
    etcdClusters: design.etcdClusters,
  });
});

it('hides no problem of an imported cluster', () => {
  const design = customPortDesign();
  design.checks.running = true;
  design.checks.runningVersion = design.cluster.kubernetesVersion;
  expect(chooseInstaller('rke2', design)).toMatchObject(design);
});
