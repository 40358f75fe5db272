import { expect, it } from 'vitest';
import { installableVersion } from './installers.ts';
import { rancherEtcdRelease } from './rancher-etcd.ts';
import { isOlder, parseRelease, type Release } from './release.ts';
import { kubernetesUpgradePath } from './upgrade-path.ts';

/** Also patches and minor versions that nobody knows, and versions without a patch number. */
const versions = [31, 32, 33, 34, 35, 36, 37, 38, 39].flatMap((minor) => [
  `1.${minor}`,
  ...Array.from({ length: 15 }, (_, patch) => `1.${minor}.${patch}`),
]);
const pairs = versions.flatMap((from) =>
  versions.filter((to) => isOlder(from, to)).map((to) => [from, to] as const),
);
const minorOf = (version: string): number => (parseRelease(version) as Release).minor;
const hopsOf = (from: string, path: readonly string[]) =>
  path.map((next, at) => [path[at - 1] ?? from, next] as const);

it.each(['k3s', 'rke2', 'k0s', 'kubespray', 'kubeasz'] as const)(
  'leads %s forwards to each target, through releases that it has',
  (installer) => {
    const wrong = pairs.filter(([from, to]) => {
      const path = kubernetesUpgradePath(from, to, true, installer);
      const isDoubted = (each: string): boolean => {
        const known = installableVersion({ installer }, each);
        return known !== each && minorOf(known) === minorOf(each);
      };
      // Only k3s and RKE2 never reinstall the minor version of a start without a patch number.
      const start = /^(?:k3s|rke2)$/.test(installer) ? from : from.replace(/^1\.\d+$/, '$&.0');
      return (
        path.at(-1) !== to ||
        path.slice(0, -1).some(isDoubted) ||
        hopsOf(start, path).some(([a, b]) => !isOlder(a, b) || minorOf(b) - minorOf(a) > 1)
      );
    });
    expect(wrong.slice(0, 5)).toEqual([]);
  },
);

it.each(['k3s', 'rke2'] as const)('leaves a line of etcd only from a safe patch: %s', (id) => {
  const least: Record<number, string> = { 5: '3.5.26', 6: '3.6.11' };
  const isSafe = ([a, b]: readonly [string, string]): boolean => {
    const [now, next] = [a, b].map(rancherEtcdRelease);
    if (now === undefined || next === undefined || now.minor === next.minor) return true;
    return next.minor === now.minor + 1 && !isOlder(now, least[now.minor] ?? '');
  };
  // For a start without a patch number, the plan warns instead.
  const wrong = pairs
    .filter(([from]) => parseRelease(from)?.patch !== undefined)
    .filter(([from, to]) => !hopsOf(from, kubernetesUpgradePath(from, to, true, id)).every(isSafe));
  expect(wrong.slice(0, 5)).toEqual([]);
});

it.each([
  ['1.33.5', '1.34.13', ['1.33.10']],
  ['1.33.5', '1.33.13', ['1.33.10']],
  ['1.33.7', '1.33.11', ['1.33.10']],
  ['1.33.5', '1.33.10', []],
  ['1.33.8', '1.34.13', []],
  ['1.33.12', '1.34.13', []],
  ['1.32.5', '1.34.13', ['1.33.10']],
  ['1.34.2', '1.37.2', ['1.35.12', '1.36.8']],
  ['1.36.1', '1.37.2', ['1.36.8']],
  ['1.36.3', '1.37.2', []],
])('takes RKE2 from %s to %s through %j', (from, to, between) => {
  expect(kubernetesUpgradePath(from, to, true, 'rke2')).toEqual([...between, to]);
});
