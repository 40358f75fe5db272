import { command, comments, exported, hereDocument } from '../format/shell.ts';
import { imageRegistry, registryUrl, usualRegistry } from '../design/site/images.ts';
import { packagesOf } from './shell/nodes.ts';
import { packageFolder, mirrorUrl } from '../design/site/package-source.ts';
import { proxyVariables } from '../design/site/proxy.ts';
import { anyRegistry, mirrorsOf } from '../design/site/registry-mirrors.ts';
import { login, notForLong } from './shell/remote.ts';
import { rootShell, sshTo } from './shell/ssh.ts';
import type { ExportContext } from './exporter.ts';

/** Runs on a node. Prints one line for each URL that the node cannot reach. */
const onNode = `name=$1 failed=0
shift
if ! command -v curl >/dev/null; then
    echo "$name: curl is missing, so the access to $* was not checked"
    exit 1
fi
for url; do
    said=$(curl -sS -o /dev/null --max-time 10 "$url" 2>&1) && continue
    echo "$name: cannot reach $url: $(echo "$said" | head -n 1)"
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
  return [
    'ask_node() {',
    hereDocument(sshTo(site.access, { code: '"$@"' }, notForLong), [...proxy, onNode].join('\n')),
    '}',
    ...comments('reach LOGIN NAME URL...: whether the host reaches what it downloads from.'),
    'reach() {',
    '    login=$1',
    '    shift',
    `    ask_node "$login" ${rootShell(site.access)} -- "$@" || failed=1`,
    '}',
    ...nodes.map((at) => command('reach', login(at), at.name, ...urls)),
  ];
}
