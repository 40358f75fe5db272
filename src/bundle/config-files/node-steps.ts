/** The steps that prepare the masters and workers for kubeadm. */
import { localizedTexts, message } from '../../design/model/message.ts';
import { apiAddressesForHostsFile, dnsName } from '../../design/site/api-endpoint.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { inlineCode, joinSentences } from '../../report/blocks/inline.ts';
import type { ExportContext } from '../exporter.ts';
import { nodeModules } from '../checks/host-requirements.ts';
import { containerdDropInFolder } from '../kubernetes/containerd.ts';
import { hostsScriptPath } from './hosts-script.ts';
import { stepsOnHosts, type ConfigStep } from './placed-steps.ts';

const texts = localizedTexts({
  apiTitle: 'Add the API endpoint to /etc/hosts',
  apiName:
    'Add {name} and the hostnames to `/etc/hosts`. **Do not skip this step, even if these names are in DNS.** Without it, a DNS outage can cut the nodes off from the API.',
  namesTitle: 'Add the hostnames to /etc/hosts',
  names: 'Add the hostnames to `/etc/hosts`, so that the nodes can find each other without DNS.',
  updated:
    'The output should end with `/etc/hosts is up to date`. The script backs up the file, and writes only between the lines `# BEGIN quorate` and `# END quorate`, so keep your own entries outside that block. It also updates cloud-init’s templates, if there are any, so that the names survive a reboot.',
  otherAddress:
    'If one of the two `quorate` marker lines is missing, or {name} already has a different address, the script changes nothing and tells you what to fix.',
  noMarker:
    'If one of the two `quorate` marker lines is missing, the script changes nothing and tells you what to fix.',
  hidden:
    'If the output ends with a list of entries instead, those entries may override the new addresses. Remove or correct them in `/etc/hosts`, and run the script again.',
  runtimeTitle: 'Prepare the container runtime',
  runtime:
    'Load the kernel settings, and restart containerd with its new config. The third line checks that containerd will use the systemd cgroup driver, as the kubelet does.',
  version:
    'You should see `SystemdCgroup = true`, followed by version output that mentions `containerd`.',
  noCgroup:
    'If the output stops before `SystemdCgroup = true` without an error message, a file in {folder} is overriding that setting. Fix the file before you restart containerd. If `crictl` fails, check `journalctl -u containerd` and the files in the same directory.',
});

export function prepareNodesSteps(
  { site }: ExportContext,
  nodes: readonly SiteHost[],
): ConfigStep[] {
  const name = dnsName(site.endpoint.host ?? '');
  const data = { name: inlineCode(name ?? '') };
  const pinsName = name !== undefined && apiAddressesForHostsFile(site.endpoint).length > 0;
  return [
    ...stepsOnHosts(
      nodes,
      {
        id: 'names',
        title: pinsName ? texts.apiTitle : texts.namesTitle,
        text: pinsName ? message(texts.apiName, data) : texts.names,
        expected: texts.updated,
        ifFails: joinSentences(
          pinsName ? message(texts.otherAddress, data) : texts.noMarker,
          texts.hidden,
        ),
      },
      () => [`sh ${hostsScriptPath}`],
    ),
    ...stepsOnHosts(
      nodes,
      {
        id: 'containerd',
        title: texts.runtimeTitle,
        text: texts.runtime,
        expected: texts.version,
        ifFails: message(texts.noCgroup, { folder: inlineCode(containerdDropInFolder) }),
      },
      () => [
        `modprobe -a ${nodeModules.join(' ')}`,
        'sysctl -p /etc/sysctl.d/90-k8s.conf',
        "containerd config dump | sed -n '/[.]runc.options/,/^$/p' | grep 'SystemdCgroup = true'",
        'systemctl daemon-reload',
        'systemctl enable containerd kubelet',
        'systemctl restart containerd',
        'crictl --runtime-endpoint unix:///run/containerd/containerd.sock version',
      ],
    ),
  ];
}
