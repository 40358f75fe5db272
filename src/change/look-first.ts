import { commands, say } from '../bundle/shell/step.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { fieldLines } from '../design/model/kubeadm-fields.ts';
import { message } from '../design/model/message.ts';
import { kubectl, onHost } from '../bundle/shell/remote.ts';
import { buildSite } from '../design/site/site.ts';
import { installLine } from './steps/install-files.ts';
import type { PlanDraft } from './draft.ts';
import { livingMaster } from './hosts.ts';

/**
 * Adds a check to the first step that shows where the existing hosts differ from the design. The
 * design may have been imported or drawn by hand, so it can be incomplete.
 * @param draft the finished plan for a running cluster
 * @param master a master that works before the first step
 */
export function lookFirst(draft: PlanDraft, master: ReturnType<typeof livingMaster>): void {
  const [first, ...more] = draft.steps;
  const [files] = draft.files;
  if (first === undefined || files === undefined || master === undefined) return;
  const touched = new Set(
    more.flatMap(({ kind, hosts }) => (kind === 'install-files' ? hosts : [])),
  );
  const today = new Set(first.topology.hosts.map(({ id }) => id));
  const hosts = buildSite(indexTopology(files.topology)).hosts.filter(
    ({ host }) => touched.has(host.id) && today.has(host.id),
  );
  if (hosts.length === 0) return;
  const { kubernetesVersion, podSubnets, serviceSubnets, dnsDomain } = first.topology.cluster;
  const { kubeadm, imageRegistry: imageRepository } = files.topology.cluster;
  const ClusterConfiguration = {
    ...(imageRepository === undefined ? {} : { imageRepository }),
    ...kubeadm?.['ClusterConfiguration'],
  };
  const settings = fieldLines({ ClusterConfiguration }).map(
    ({ name, value }) => `${name}: ${value}`,
  );
  draft.steps[0] = {
    ...first,
    check: [
      ...first.check,
      say(
        {
          en: 'The cluster has the same settings as the design: Kubernetes {version}, pods in {pods}, services in {services}, DNS domain {domain}. If not, correct the design and plan again, because new masters use these settings.',
        },
        {
          version: kubernetesVersion,
          pods: podSubnets,
          services: serviceSubnets,
          domain: dnsDomain,
        },
      ),
      say(
        {
          en: 'The output also shows kubeadm’s other settings. The plan replaces them with those in the design: {settings}. If one is missing there, import this output and plan again.',
        },
        { settings: settings.length === 0 ? message({ en: 'none' }) : settings },
      ),
      commands(
        onHost(
          master,
          `${kubectl} -n kube-system get configmap kubeadm-config -o jsonpath={.data.ClusterConfiguration}`,
        ),
      ),
      say({
        en: 'install.sh replaces whole files. This command shows the differences and changes nothing. If the hosts have settings that you still need, such as other services behind the same load balancer, first add them to the files in every `files-…` folder.',
      }),
      commands(...hosts.map((at) => `${installLine(at, files.folder + '/')} --dry-run`)),
    ],
  };
}
