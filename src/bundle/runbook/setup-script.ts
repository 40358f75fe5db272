import type { Message } from '../../design/model/message.ts';
import { isOutsideBalancer } from '../../design/model/schema/endpoint-traits.ts';
import { dnsName } from '../../design/site/api-endpoint.ts';
import { urlHost } from '../../design/site/site.ts';
import { command } from '../../format/shell.ts';
import type { BundleFile } from '../exporter.ts';
import { markerMasterAddresses, markerClusterName } from '../install-script/host-mark.ts';
import { nodeProxyHosts } from '../load-balancer/node-proxy.ts';
import { vipsWithHolders } from '../procedures/balancers.ts';
import { rewriteControlPlane } from '../procedures/upgrade.ts';
import { hostDeclarations, portFacts } from '../runner/host-declarations.ts';
import { settingsChecksumFile } from '../runner/settings-checksum-file.ts';
import { stepScriptFiles } from '../runner/step-script.ts';
import { exampleLabelMessages } from './closing-step.ts';
import { etcdRunModeOn } from './cluster-steps.ts';
import { runningClusterProcedures, adaptStepForSetup, type SetupScope } from './setup-steps.ts';
import { hasInstallScript, type RunbookStep } from './step.ts';
import { kubernetesRelease, masterVersionTags } from '../../design/site/kubernetes-release.ts';
import { designTitle } from '../../picture/design-title.ts';

/** `setup.sh` with its runner, and the settings that it compares with those of a running cluster. */
export function setupScriptFiles(
  scope: SetupScope,
  steps: readonly RunbookStep[],
  errors: readonly Message[],
): BundleFile[] {
  const { header, language, chosen, index, site } = scope.context;
  const { cluster, endpoints } = index.topology;
  const { host = '', port, addresses } = site.endpoint;
  const vips = vipsWithHolders(index, site).map((vip) => vip.address);
  const [address] = addresses;
  const hasOutside = endpoints.some((each) => each.kind === 'dns' || isOutsideBalancer(each));
  const hasGoaway = scope.written.some(
    ({ path, content }) => path.endsWith('/init.yaml') && content.includes('goaway-chance'),
  );
  return [
    settingsChecksumFile(index, header, 'checks/settings.txt'),
    ...stepScriptFiles({
      kind: 'setup',
      header,
      language,
      errors,
      examples: chosen.length === 0 ? [] : [...chosen, ...exampleLabelMessages(scope.context)],
      variables: {
        cluster: markerClusterName(cluster),
        masters: markerMasterAddresses(site),
        release: kubernetesRelease(cluster).tag,
        versions: masterVersionTags(index.topology).join(' '),
        port: cluster.apiServerPort,
        ...(vips.length > 0 && { vips: vips.join(' ') }),
        endpoint: `${urlHost(host)}:${port}`,
        api_name: dnsName(host) ?? '',
        api_addresses: addresses.join(' '),
        api_url:
          address === undefined
            ? `https://${urlHost(scope.through.address ?? host)}:${cluster.apiServerPort}`
            : `https://${urlHost(address)}:${port}`,
        ...(hasGoaway && { add_goaway: rewriteControlPlane(scope.through) }),
        has_outside: hasOutside ? 'yes' : 'no',
        founder: steps.findIndex(({ role }) => typeof role === 'object'),
      },
      declarations: [
        command('name_design', designTitle(index, language)),
        ...hostDeclarationLines(scope),
      ],
      steps: steps.flatMap((step, number) =>
        step.rehearsal ? [] : [{ number, step, ...adaptStepForSetup(step, scope) }],
      ),
      procedures: runningClusterProcedures(scope),
    }),
  ];
}

/**
 * Returns the `in_design` lines of `setup.sh`, which declare each host's roles and ports. The first
 * master comes first, because it creates the cluster.
 */
function hostDeclarationLines({ context, written }: SetupScope): string[] {
  const { site, index } = context;
  const proxied = new Set(nodeProxyHosts(context));
  const hosts = [...new Set([...site.controlPlanes, ...site.hosts])].filter((at) =>
    hasInstallScript(at, written),
  );
  return hostDeclarations('in_design', hosts, (at) => [
    ...(at.controlPlane ? ['master'] : at.worker ? ['worker'] : []),
    ...(at.loadBalancer ? ['load-balancer'] : []),
    ...(etcdRunModeOn(context, at) === 'service' ? ['etcd'] : []),
    ...portFacts(at, index.topology.cluster, proxied.has(at)),
  ]);
}
