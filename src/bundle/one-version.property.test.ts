import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { usualKubernetesVersion } from '../design/model/releases/installers.ts';
import { installerIds } from '../design/model/schema/cluster.ts';
import type { Topology } from '../design/model/topology.ts';
import { shortHashOfDesignText } from '../design/persistence/topology-hash.ts';
import { topology } from '../testing/topology-builder.ts';
import { buildDesignBundle } from './design-bundle.ts';

/** Matches the Kubernetes release in a config, a command or an image's tag. */
const release =
  /(?:kubernetes[_-]?version|kube_version|K8S_VER|kube-apiserver(?=:))\W{1,5}v?(1\.\d+\.\d+)/gi;

it.each(installerIds)('a bundle for %s has one Kubernetes version', async (installer) => {
  const bases = fc.constantFrom(
    topology().stacked(3).kubeVip('10.0.0.100').build(),
    topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build(),
  );
  const stored = fc.constantFrom('1.33.5', '1.34.9', '1.35.2');
  const hasOneVersion = fc.property(
    bases,
    stored,
    fc.boolean(),
    (base, kubernetesVersion, isKnown) => {
      const design: Topology = {
        ...base,
        cluster: { ...base.cluster, installer, kubernetesVersion },
        checks: { ...base.checks, unknown: isKnown ? [] : [{ fact: 'kubernetes-version' }] },
      };
      const { files, hash } = buildDesignBundle(design, 'en');
      const wanted = isKnown ? kubernetesVersion : usualKubernetesVersion({ installer });
      const others = files.flatMap(({ path, content }) =>
        [...content.matchAll(release)].flatMap(([text, found]) =>
          found === wanted ? [] : `${path}: ${text}`,
        ),
      );
      expect(others).toEqual([]);
      const saved = files.find(({ path }) => path === 'topology.json')?.content ?? '';
      expect(saved).toContain(`"kubernetesVersion": "${wanted}"`);
      expect(shortHashOfDesignText(saved)).toBe(hash);
    },
  );
  await fc.assert(hasOneVersion, { numRuns: 6 });
});
