import { command, comments, exported, hereDocument } from '../format/shell.ts';
import { imageRegistry, registryUrl, usualRegistry } from '../design/site/images.ts';
import { packagesOf } from './shell/nodes.ts';
import { packageFolder, mirrorUrl } from '../design/site/package-source.ts';
import { proxyVariables } from '../design/site/proxy.ts';
import { anyRegistry, mirrorsOf } from '../design/site/registry-mirrors.ts';
import type { ExportContext } from './exporter.ts';

/** Runs on a node. Prints one line for each URL that the node cannot reach. */
const onNode = `failed=0
if ! command -v curl >/dev/null; then
    echo "curl is missing, so the access to $* was not checked"
    exit 1
fi
for url; do
    said=$(curl -sS -o /dev/null --max-time 10 "$url" 2>&1) && continue
    echo "cannot reach $url: $(echo "$said" | head -n 1)"
    failed=1
done
exit "$failed"
`;

/** Lines of `checks/hosts.sh`: whether the nodes reach what they download from. */
export function reachChecks({ site, index }: ExportContext): string[] {
  const registry = imageRegistry(index.topology.cluster);
  const proxy = exported(proxyVariables(index, site));
  const { packageSource = '', kubernetesVersion } = index.topology.cluster;
  const mirror = mirrorUrl(packageSource);
  const { minor } = packagesOf(kubernetesVersion);
  const mirrors = mirrorsOf(index.topology.cluster);
  const source = registry ?? usualRegistry;
  const isMirrored = mirrors.has(source.split('/', 1)[0] ?? '') || mirrors.has(anyRegistry);
  const urls = [
    // A host with a mirror need not reach the registry itself.
    ...((registry === undefined && proxy.length === 0) || isMirrored ? [] : [registryUrl(source)]),
    ...new Set([...mirrors.values()].flat()),
    ...(mirror === undefined ? [] : [`${packageFolder(mirror, minor)}deb/Release.key`]),
  ];
  const nodes = [...site.controlPlanes, ...site.workers];
  if (urls.length === 0 || nodes.length === 0) return [];
  const names = nodes.map(({ name }) => name).join(',');
  return [
    ...comments('Whether the nodes reach what they download from.'),
    'reach() {',
    hereDocument(
      command('./on', '--each', '--together', names),
      [...proxy, command('set', '--', ...urls), onNode].join('\n'),
    ),
    '}',
    'reach || failed=1',
  ];
}
